package io.flotilla.cli.common;

import io.flotilla.backup.HeapShare;
import io.flotilla.text.Printable;
import io.flotilla.text.TextFile;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A file or pipe that the user has named. {@code -} is standard input. */
public final class InputFile {
  private InputFile() {}

  /** The whole content, as the body of a request. */
  public static byte[] body(Path file) throws IOException {
    return isStandardInput(file) ? standardInput() : TextFile.bytesOf(file, HeapShare.BYTES);
  }

  /** All of it, for one request. */
  public static byte[] standardInput() throws IOException {
    byte[] bytes = System.in.readNBytes(HeapShare.BYTES + 1);
    if (bytes.length > HeapShare.BYTES) {
      throw new CommandFailedException("standard input is " + HeapShare.excess());
    }
    return bytes;
  }

  public static boolean isStandardInput(Path file) {
    return file.toString().equals("-");
  }

  public static String nameOf(Path file) {
    return isStandardInput(file) ? "standard input" : Printable.line(file.toString());
  }

  public static InputStream open(Path file) throws IOException {
    if (isStandardInput(file)) {
      return System.in;
    }
    if (Files.isDirectory(file)) {
      throw new CommandFailedException(nameOf(file) + " is a folder: must be a file");
    }
    try {
      return Files.newInputStream(file);
    } catch (NoSuchFileException missing) {
      throw new CommandFailedException(nameOf(file) + " does not exist", missing);
    }
  }
}
