package io.flotilla.cli.files;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Finds the files of a folder that is uploaded. It follows links, as AWS's tool does. */
final class SourceFolder extends SimpleFileVisitor<Path> {
  private final SortedMap<Path, Long> sizes = new TreeMap<>();
  private final Consumer<IOException> problems;

  private SourceFolder(Consumer<IOException> problems) {
    this.problems = problems;
  }

  /** Returns the files with their sizes. {@code problems} gets everything that cannot be uploaded. */
  static SortedMap<Path, Long> filesIn(Path folder, Consumer<IOException> problems) throws IOException {
    SourceFolder visitor = new SourceFolder(problems);
    Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor);
    return visitor.sizes;
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("interrupted");
    }
    if (!attributes.isRegularFile()) {
      problems.accept(new FileSystemException(file.toString(), null, "it is a device, a pipe, a socket or a broken link"));
    } else if (!Path.of(file.toString()).equals(file)) { // Otherwise two files could get the same key.
      problems.accept(new FileSystemException(file.toString(), null, "its name must be UTF-8"));
    } else {
      sizes.put(file, attributes.size());
    }
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFileFailed(Path file, IOException failure) {
    problems.accept(failure);
    return FileVisitResult.CONTINUE;
  }
}
