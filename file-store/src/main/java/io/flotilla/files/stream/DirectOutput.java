package io.flotilla.files.stream;

import java.io.IOException;
import java.nio.ByteBuffer;

/** An output that lends its own buffer. A file can be read straight into it, which saves two copies of each byte. */
public interface DirectOutput {
  /** The free part of the buffer, which has at least this size. The output must still lack as many bytes. */
  ByteBuffer room(int leastBytes) throws IOException;

  /** Takes this many bytes from the beginning of the room. It never sends the others. */
  void advance(int bytes) throws IOException;
}
