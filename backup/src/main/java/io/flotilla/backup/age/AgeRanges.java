package io.flotilla.backup.age;

import com.exceptionfactory.jagged.framework.crypto.ByteBufferCipherFactory;
import com.exceptionfactory.jagged.framework.crypto.CipherKey;
import com.exceptionfactory.jagged.framework.crypto.PayloadIvParameterSpec;
import com.exceptionfactory.jagged.framework.crypto.StandardByteBufferCipherFactory;
import io.flotilla.backup.BadFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;

/**
 * Reads any range of one encrypted file. After its header, age encrypts each chunk of 64 KiB by itself, with its number as
 * the nonce, and marks the last one. The library reads only whole files, so this class finds the chunks. Thread-safe.
 */
public final class AgeRanges {
  /** The header for one X25519 recipient, and the nonce that follows it. */
  public static final int HEADER_BYTES = 184;

  private static final int CHUNK_BYTES = 64 << 10;
  private static final int TAG_BYTES = 16;
  private static final int STORED_CHUNK_BYTES = CHUNK_BYTES + TAG_BYTES;

  /** The stored file. It returns fewer bytes only at its end. */
  public interface Source {
    byte[] read(long from, int length) throws IOException;
  }

  private final ByteBufferCipherFactory ciphers = new StandardByteBufferCipherFactory();
  private final CipherKey payloadKey;

  AgeRanges(CipherKey payloadKey) {
    this.payloadKey = payloadKey;
  }

  /** The number of plain bytes in a whole file of this size. */
  public static long plainSizeOf(long storedBytes) {
    long payload = storedBytes - HEADER_BYTES;
    return Math.max(0, payload - TAG_BYTES * Math.ceilDiv(payload, STORED_CHUNK_BYTES));
  }

  /**
   * Returns fewer bytes only at the file's end.
   *
   * @throws BadFileException a chunk that has some of these bytes is damaged
   */
  public byte[] read(Source file, long from, int length) throws IOException {
    long first = from / CHUNK_BYTES;
    int skipped = (int) (from % CHUNK_BYTES);
    int wantedBytes = Math.ceilDiv(skipped + length, CHUNK_BYTES) * STORED_CHUNK_BYTES;
    // One more byte shows whether the last of these chunks ends the file.
    byte[] stored = file.read(HEADER_BYTES + first * STORED_CHUNK_BYTES, wantedBytes + 1);
    int storedBytes = Math.min(stored.length, wantedBytes);
    ByteBuffer plain = ByteBuffer.allocate(Math.clamp(plainSizeOf(HEADER_BYTES + storedBytes) - skipped, 0, length));
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    PayloadIvParameterSpec nonce = new PayloadIvParameterSpec();
    for (long number = 0; number < first; number++) {
      nonce.incrementInitializationVector();
    }
    for (int start = 0; start < storedBytes; start += STORED_CHUNK_BYTES) {
      int end = Math.min(start + STORED_CHUNK_BYTES, storedBytes);
      if (end == stored.length) {
        nonce.setLastChunkFlag();
      }
      decrypt(ByteBuffer.wrap(stored, start, end - start), chunk.clear(), nonce);
      chunk.flip().position(start == 0 ? Math.min(skipped, chunk.limit()) : 0);
      plain.put(chunk.limit(Math.min(chunk.limit(), chunk.position() + plain.remaining())));
      nonce.incrementInitializationVector();
    }
    return plain.array();
  }

  private void decrypt(ByteBuffer stored, ByteBuffer plain, PayloadIvParameterSpec nonce) throws BadFileException {
    try {
      ciphers.newByteBufferDecryptor(payloadKey, nonce).decrypt(stored, plain);
    } catch (GeneralSecurityException _) {
      throw new BadFileException(AgeKey.DAMAGED);
    }
  }
}
