package io.flotilla.scenarios.cluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The two programs that the launcher starts, each with the JAR files of its modules. */
public enum Program {
  NODE("io.flotilla.node.NodeMain", "node"), COMMAND("io.flotilla.cli.Main", "cli", "cli/simulator");

  /** The project's folder. */
  static final Path HOME = Path.of(System.getProperty("flotilla.home", "")).toAbsolutePath();

  private final String mainClass;
  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<String> modules;

  Program(String mainClass, String... modules) {
    this.mainClass = mainClass;
    this.modules = List.of(modules);
  }

  String mainClass() {
    return mainClass;
  }

  /** The JAR files of the class path. Flotilla's own come first, as in the launcher. */
  public List<Path> jars() {
    requirePackaged();
    return jars(HOME);
  }

  /** The JAR files in the built checkout at {@code home}. */
  List<Path> jars(Path home) {
    return modulesIn(home).stream().map(module -> home.resolve(module).resolve("target"))
        .flatMap(target -> Stream.concat(jarsIn(target), jarsIn(target.resolve("lib"))))
        .sorted(Comparator.comparing(jar -> !isOurs(jar))).toList();
  }

  /** Up to version 1.0.0, the node was in http-api. A release is built without the module of the simulator. */
  private List<String> modulesIn(Path home) {
    if (home.equals(HOME)) {
      return modules;
    }
    return List.of(this == NODE && !Files.exists(home.resolve("node/pom.xml")) ? "http-api" : modules.getFirst());
  }

  /** The folder of the node's module in the checkout at {@code home}. */
  static Path nodeModuleIn(Path home) {
    return home.resolve(NODE.modulesIn(home).getFirst());
  }

  String classPath() {
    requirePackaged();
    return classPath(HOME);
  }

  /** The class path in the built checkout at {@code home}. */
  String classPath(Path home) {
    return jars(home).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /** "mvn test" puts folders of classes on the class path, and packs no JAR files. Those on the disk would be from an older build. */
  private static void requirePackaged() {
    String classes = HOME.resolve("cli", "target", "classes").toString();
    if (System.getProperty("surefire.test.class.path", "").contains(classes)) {
      throw new IllegalStateException("this test starts real processes: give it the tag \"verify\", or \"slow\" and an area, and run it with mvn verify");
    }
  }

  private static boolean isOurs(Path jar) {
    return jar.getFileName().toString().startsWith("flotilla-");
  }

  private static Stream<Path> jarsIn(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException("the module has not been packaged", e);
    }
  }
}
