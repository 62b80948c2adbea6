package io.flotilla.kv;

import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Bytes as URL-safe text, for cursors and ids. A checksum detects text that is invented, truncated, or meant for something else. */
final class OpaqueText {
  private OpaqueText() {}

  /** Encodes the bytes. They can be decoded only with the same purpose. */
  static String encode(String purpose, byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(purpose.getBytes(StandardCharsets.UTF_8));
    crc.update(content);
    // The first byte is 0, so that the text never begins with a hyphen, like an option of a command.
    ByteBuffer bytes = ByteBuffer.allocate(1 + content.length + Integer.BYTES).put((byte) 0).put(content).putInt((int) crc.getValue());
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
  }

  static Optional<byte[]> decode(String purpose, String text) {
    try {
      return Optional.of(Base64.getUrlDecoder().decode(text)).filter(bytes -> bytes.length > Integer.BYTES)
          .map(bytes -> Arrays.copyOfRange(bytes, 1, bytes.length - Integer.BYTES)).filter(content -> encode(purpose, content).equals(text));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  static <T> Optional<T> decode(String purpose, String text, RecordCodec<T> codec) {
    return decode(purpose, text).flatMap(content -> {
      try {
        return Optional.of(codec.decode(content));
      } catch (MalformedException _) {
        return Optional.empty();
      }
    });
  }
}
