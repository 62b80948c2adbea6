package io.flotilla.scenarios.build;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of the project, without those that a build, a local cluster or an unpacked archive adds. */
public final class Checkout {
  public static final Path HOME = Path.of(System.getProperty("flotilla.home", "")).toAbsolutePath();

  private static final Pattern NOT_SOURCES = Pattern.compile("target|node_modules|\\.git|\\.flotilla|flotilla-\\d.*");

  private Checkout() {}

  /** Their absolute paths. */
  public static List<Path> files() {
    return filesIn(HOME).sorted().toList();
  }

  private static Stream<Path> filesIn(Path folder) {
    return Stream.of(folder.toFile().listFiles((_, name) -> !NOT_SOURCES.matcher(name).matches())).map(File::toPath)
        .flatMap(file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) ? filesIn(file) : Stream.of(file))
        .filter(Files::isRegularFile);
  }
}
