package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.objects.BulkInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The members of a gzip or bzip2 file, one after the other. Zeros after a member are padding, as tapes and block devices add it. */
final class Members extends BulkInput {
  /** Opens a stream that reads one member, and leaves its input at the next byte. */
  interface Decoder {
    InputStream open(InputStream compressed) throws IOException;
  }

  private final BufferedInputStream compressed;
  private final Decoder decoder;
  private InputStream member;

  Members(BufferedInputStream compressed, Decoder decoder) throws IOException {
    this.compressed = compressed;
    this.decoder = decoder;
    this.member = decoder.open(compressed);
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int count = member.read(into, offset, length);
    while (count < 0 && skipToNextMember()) {
      member = decoder.open(compressed);
      count = member.read(into, offset, length);
    }
    return count;
  }

  /** Returns false at the end of the file. */
  private boolean skipToNextMember() throws IOException {
    int next;
    do {
      compressed.mark(1);
      next = compressed.read();
    } while (next == 0);
    compressed.reset();
    return next > 0;
  }

  @Override
  public void close() throws IOException {
    try (compressed) {
      member.close();
    }
  }
}
