package io.flotilla.backup;

import io.flotilla.text.FileKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** A stream whose first bytes were read ahead. If that hit damage, the reader gets the failure at the right place. */
final class Peeked extends BlockStream {
  private final InputStream in;
  private final byte[] head;
  private Optional<BadFileException> damage = Optional.empty();
  private boolean isHeadRead;

  Peeked(InputStream in) throws IOException {
    this.in = in;
    ByteArrayOutputStream first = new ByteArrayOutputStream();
    try {
      byte[] block;
      do {
        block = readSome(in);
        first.writeBytes(block);
      } while (block.length > 0 && first.size() < FileKind.HEAD_BYTES);
    } catch (BadFileException damaged) {
      damage = Optional.of(damaged);
    }
    head = first.toByteArray();
    isHeadRead = head.length == 0;
  }

  /** At least {@link FileKind#HEAD_BYTES}, unless the stream ends or fails earlier. */
  byte[] head() {
    return head;
  }

  void requireUndamaged() throws BadFileException {
    if (damage.isPresent()) {
      throw damage.get();
    }
  }

  @Override
  byte[] nextBlock() throws IOException {
    if (!isHeadRead) {
      isHeadRead = true;
      return head;
    }
    requireUndamaged();
    return readSome(in);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
