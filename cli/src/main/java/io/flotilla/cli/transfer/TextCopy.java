package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.os.TemporaryFolder;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** A text in a temporary file. A pipe could be read only once. */
final class TextCopy implements Closeable {
  private static final int BUFFER_CHARS = 64 << 10;

  private final Path folder = TemporaryFolder.usual();
  private final FileChannel file = Spool.openIn(folder);
  private final Writer out = Channels.newWriter(file, UTF_8);

  void add(Reader text) throws IOException {
    char[] buffer = new char[BUFFER_CHARS];
    for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
      try {
        out.write(buffer, 0, count);
        out.flush();
      } catch (IOException e) {
        throw Spool.failureIn(folder, e);
      }
    }
  }

  /** Starts at the beginning. An earlier reader must no longer be used. */
  Reader read() throws IOException {
    return Channels.newReader(file.position(0), UTF_8);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
