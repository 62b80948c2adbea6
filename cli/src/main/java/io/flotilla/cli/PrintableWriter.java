package io.flotilla.cli;

import io.flotilla.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;

/** Escapes the control characters in everything that a command prints. So no command can forget it for a key or a node's message. */
final class PrintableWriter extends Writer {
  private final Writer out;

  private PrintableWriter(Writer out) {
    this.out = out;
  }

  static PrintWriter around(Writer out) {
    return new PrintWriter(new PrintableWriter(out), true);
  }

  @Override
  public void write(char[] text, int from, int length) throws IOException {
    out.write(Printable.lines(new String(text, from, length)));
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
