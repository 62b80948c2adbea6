package io.flotilla.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.text.FileKind;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/**
 * The text of a file with keys, as UTF-8 without a byte order mark. The file may be gzipped, and may be in UTF-16 or UTF-32.
 * Its first bytes decide what it is, because names are often wrong.
 */
public final class Content extends FilterInputStream {
  /** What a file seems to be. */
  public enum Kind {
    BACKUP("\\{\\s*\"flotilla\"", "a backup"),
    EXPORT("\\{\\s*\"(key|value)\"", "an export of keys; 'flotilla kv import' reads it"),
    ETCD("\\{\\s*\"(header|kvs|count)\"", "the JSON of etcdctl; 'flotilla kv import --from etcd' reads it"),
    CONSUL("\\[\\s*(\\{|])", "a JSON array; if it is Consul's export, 'flotilla kv import --from consul' reads it"),
    EMPTY("\\z", "an empty file"),
    OTHER("", "a file of an unknown kind");

    private final Pattern start;
    private final String description;

    Kind(String start, String description) {
      this.start = Pattern.compile("\\s*+" + start);
      this.description = description;
    }
  }

  /** The first bytes of a file that age has encrypted. */
  public static final String AGE_START = "age-encryption.org/";

  private static final String AGE_ARMOR = "-----BEGIN AGE ENCRYPTED FILE-----";
  /** etcd's database has the magic number of bbolt after a page header of 16 bytes. */
  private static final Pattern ETCD_SNAPSHOT = Pattern.compile("(?s).{16}\u00ed\u00da\f\u00ed");
  /** Consul's snapshot is a tar archive that begins with this file. */
  private static final String CONSUL_SNAPSHOT = "meta.json\0";

  private final Kind kind;
  private final Optional<Charset> marked;

  private Content(InputStream text, Kind kind, Optional<Charset> marked) {
    super(text);
    this.kind = kind;
    this.marked = marked;
  }

  /** Reads the first bytes. Closes the stream if that fails. */
  public static Content of(InputStream in) throws IOException {
    try {
      Peeked file = new Peeked(in);
      boolean isGzip = FileKind.of(file.head()).equals(new FileKind.Compressed(FileKind.Compression.GZIP));
      return ofUnpacked(isGzip ? new Peeked(new SealedGzip.Input(file)) : file);
    } catch (IOException failure) {
      in.close();
      throw failure instanceof BadFileException ? new BadFileException("line 1", failure.getMessage()) : failure;
    }
  }

  private static Content ofUnpacked(Peeked file) throws IOException {
    String head = textOf(file.head());
    if (head.startsWith(AGE_START)) {
      throw new BadFileException("the file is encrypted; 'flotilla backup' opens it with --key-file, and so does 'age -d'");
    }
    if (head.startsWith(AGE_ARMOR)) {
      throw new BadFileException("the file is encrypted, and in the text form of age; decrypt it with 'age -d' first");
    }
    if (head.startsWith(CONSUL_SNAPSHOT)) {
      throw new BadFileException(
          "the file is a snapshot of Consul; restore it there, and then use 'flotilla kv import --from consul'");
    }
    if (ETCD_SNAPSHOT.matcher(head).lookingAt()) {
      throw new BadFileException("the file is a snapshot of etcd; 'flotilla etcd import FILE' loads it");
    }
    return switch (FileKind.of(file.head())) {
      case FileKind.Text(var charset, var markBytes) -> {
        file.skipNBytes(markBytes);
        yield ofText(new Peeked(charset.equals(UTF_8) ? file : asUtf8(file, charset)),
            markBytes > 0 ? Optional.of(charset) : Optional.empty());
      }
      case FileKind.Compressed packed ->
          throw new BadFileException("the file is %s; unpack it first".formatted(packed.description()));
      case FileKind.Unreadable(var what, var remedy) ->
          throw new BadFileException("the file is %s; %s".formatted(what, remedy));
    };
  }

  /** The encoder is strict too, because the decoder of UTF-32 lets a lone surrogate pass. */
  private static InputStream asUtf8(InputStream in, Charset charset) throws IOException {
    Reader text = new InputStreamReader(in, charset.newDecoder());
    return new ProxyInputStream(ReaderInputStream.builder().setReader(text).setCharsetEncoder(UTF_8.newEncoder()).get()) {
      @Override
      protected void handleIOException(IOException failure) throws IOException {
        throw failure instanceof CharacterCodingException
            ? new BadFileException("the text in %s is truncated or damaged, here or soon after".formatted(charset)) : failure;
      }
    };
  }

  private static Content ofText(Peeked text, Optional<Charset> marked) throws BadFileException {
    String head = textOf(text.head());
    Kind kind = Stream.of(Kind.values()).filter(known -> known.start.matcher(head).lookingAt()).findFirst().orElseThrow();
    if (kind == Kind.EMPTY && head.length() == FileKind.HEAD_BYTES) { // More may follow these blank lines.
      kind = Kind.OTHER;
    }
    if (kind == Kind.EMPTY || kind == Kind.OTHER) {
      text.requireUndamaged();
    }
    return new Content(text, kind, marked);
  }

  public static boolean isEncrypted(byte[] head) {
    return textOf(head).startsWith(AGE_START);
  }

  /** One character for each byte. */
  private static String textOf(byte[] head) {
    return new String(head, 0, Math.min(head.length, FileKind.HEAD_BYTES), ISO_8859_1);
  }

  public Kind kind() {
    return kind;
  }

  /** The encoding that the file's byte order mark names. */
  public Optional<Charset> markedCharset() {
    return marked;
  }

  /** For messages, as in "the file is …". It names the command that reads such a file. */
  public String description() {
    return kind.description;
  }
}
