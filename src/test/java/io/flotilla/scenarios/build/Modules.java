package io.flotilla.scenarios.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The modules of the checkout, which is the current folder. */
final class Modules {
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

  private Modules() {}

  /** The folder into which each module is built, in the order of the build. */
  static List<Path> targets() throws IOException {
    Stream<String> folders = MODULE.matcher(Files.readString(Path.of("pom.xml"))).results().map(module -> module.group(1));
    return Stream.concat(folders, Stream.of("")).map(folder -> Path.of(folder, "target")).toList();
  }

  /** The files below the folder whose names have this ending. Empty if there is no such folder. */
  static List<Path> filesBelow(Path folder, String ending) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    }
  }
}
