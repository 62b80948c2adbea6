package io.flotilla.backup.age;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.exceptionfactory.jagged.PayloadException;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.format.StandardPayloadKeyReader;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Content;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;

/** An X25519 identity of age. It encrypts for its own public key, which is stored nowhere in a backup. */
public final class AgeKey implements Encryption {
  static final String DAMAGED = "the encrypted bytes are damaged or truncated";

  private static final String SECRET = "AGE-SECRET-KEY-1";

  private final RecipientStanzaReader identity;
  private final RecipientStanzaWriter recipient;

  private AgeKey(String secret) throws GeneralSecurityException {
    identity = X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(secret);
    X25519KeyFactory keys = new X25519KeyFactory();
    byte[] publicKey = keys.translateKey(new SecretKeySpec(secret.getBytes(US_ASCII), keys.getAlgorithm())).getEncoded();
    recipient = X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(new String(publicKey, US_ASCII));
  }

  /** The text of a file with a new key. */
  public static String newKeyFile() {
    try {
      return "# The key of Flotilla's backups, as an identity of age. Without it, they cannot be restored.\n"
          + new String(new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded(), US_ASCII) + "\n";
    } catch (GeneralSecurityException e) {
      throw new AssertionError("every JDK has X25519", e);
    }
  }

  /** Reads a file as {@code age-keygen} writes it. No message quotes the text. */
  public static AgeKey parse(String keyFile) throws BadFileException {
    List<String> lines = keyFile.lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("#")).toList();
    if (!lines.isEmpty() && lines.getFirst().startsWith("age1")) {
      throw new BadFileException("it has a public key, but must have the secret one, which begins with " + SECRET);
    }
    if (lines.size() != 1 || !lines.getFirst().startsWith(SECRET)) {
      throw new BadFileException(("apart from comments, it must have exactly one line, which begins with %s. Keys of SSH, "
          + "plugins and passphrases are not supported. 'flotilla backup key' makes a key").formatted(SECRET));
    }
    try {
      return new AgeKey(lines.getFirst());
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      throw new BadFileException("the key is mistyped or truncated");
    }
  }

  @Override
  public OutputStream writing(OutputStream target) throws IOException {
    try {
      return Channels.newOutputStream(
          new StandardEncryptingChannelFactory().newEncryptingChannel(new StreamChannel.Out(target), List.of(recipient)));
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot encrypt: " + e.getMessage(), e);
    }
  }

  @Override
  public InputStream reading(InputStream source) throws IOException {
    try {
      PushbackInputStream file = new PushbackInputStream(source, Content.AGE_START.length());
      byte[] start = file.readNBytes(Content.AGE_START.length());
      file.unread(start);
      if (!Content.isEncrypted(start)) {
        throw new BadFileException("a key is given, but the file is not encrypted, or its start is damaged. "
            + "For a plain backup, leave out --key-file and unset $FLOTILLA_BACKUP_KEY_FILE");
      }
      return plainOf(decrypting(file));
    } catch (IOException failure) {
      source.close();
      throw failure;
    }
  }

  private ReadableByteChannel decrypting(InputStream file) throws IOException {
    try {
      return new StandardDecryptingChannelFactory().newDecryptingChannel(new StreamChannel.In(file), List.of(identity));
    } catch (PayloadException _) {
      throw new BadFileException(DAMAGED);
    } catch (GeneralSecurityException | IllegalArgumentException | BufferUnderflowException _) {
      throw wrongKey();
    }
  }

  private static InputStream plainOf(ReadableByteChannel plain) {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] target, int from, int length) throws IOException {
        try {
          return plain.read(ByteBuffer.wrap(target, from, length));
        } catch (PayloadException _) {
          throw new BadFileException(DAMAGED);
        }
      }

      @Override
      public void close() throws IOException {
        plain.close();
      }
    };
  }

  /** {@code header} has the first {@link AgeRanges#HEADER_BYTES} of a file that this key has written. */
  public AgeRanges rangesOf(byte[] header) throws IOException {
    try {
      return new AgeRanges(new StandardPayloadKeyReader().getPayloadKey(ByteBuffer.wrap(header), List.of(identity)));
    } catch (GeneralSecurityException | IllegalArgumentException | BufferUnderflowException _) {
      throw wrongKey();
    }
  }

  private static BadFileException wrongKey() {
    return new BadFileException("the key does not open the file: it was encrypted with another key, or its header is damaged");
  }
}
