package io.flotilla.simulation.scenario.files;

import io.flotilla.files.stream.DirectOutput;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/** Collects a known number of bytes, as the S3 port does. */
final class LendingOutput extends ByteArrayOutputStream implements DirectOutput {
  LendingOutput(int sizeBytes) {
    super(sizeBytes);
  }

  @Override
  public ByteBuffer room(int leastBytes) {
    return ByteBuffer.wrap(buf, count, buf.length - count).slice();
  }

  @Override
  public void advance(int bytes) {
    count += bytes;
  }
}
