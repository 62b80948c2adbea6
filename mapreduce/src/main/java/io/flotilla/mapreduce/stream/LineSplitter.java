package io.flotilla.mapreduce.stream;

import io.flotilla.mapreduce.api.ByteSink;
import io.flotilla.mapreduce.api.Bytes;
import java.io.IOException;

/** Finds the lines in the blocks that a script writes. As in Hadoop, a line ends with LF, CR LF or CR. */
final class LineSplitter {
  interface Lines {
    /** The line is valid only during the call. If it is not whole, it has reached the limit, and its rest follows. */
    void accept(Bytes line, boolean isWhole) throws IOException;
  }

  private final int maxLineBytes;
  private final Lines lines;
  private final ByteSink begun = new ByteSink();
  private final Bytes line = new Bytes();
  private byte previous;

  LineSplitter(int maxLineBytes, Lines lines) {
    this.maxLineBytes = maxLineBytes;
    this.lines = lines;
  }

  void add(byte[] block) throws IOException {
    int from = 0;
    for (int at = 0; at < block.length; at++) {
      byte next = block[at];
      if (next == '\n' && previous == '\r') {
        from = at + 1;
      } else if (next == '\n' || next == '\r') {
        pass(block, from, at, true);
        from = at + 1;
      } else if (begun.length() + at - from == maxLineBytes) {
        pass(block, from, at, false);
        from = at;
      }
      previous = next;
    }
    begun.write(block, from, block.length - from);
  }

  /** The last line may lack its end. */
  void finish() throws IOException {
    if (begun.length() > 0) {
      pass(new byte[0], 0, 0, true);
    }
  }

  private void pass(byte[] block, int from, int end, boolean isWhole) throws IOException {
    if (begun.length() == 0) {
      line.set(block, from, end - from);
    } else {
      begun.write(block, from, end - from);
      line.set(begun.array(), 0, begun.length());
      begun.clear();
    }
    lines.accept(line, isWhole);
  }
}
