package io.flotilla.soak.host;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change that removes one rule from the product. It is read from a file in the format of the simulation's mutants.
 *
 * @param source the changed file, relative to the root of the repository
 */
public record Mutation(String pitfall, Path source, String find, String put) {
  private static final Pattern FORMAT = Pattern.compile(
      "(?s)pitfall: (?<pitfall>[^\n]+)\nsource: (?<source>[^\n]+)\n.*?---- find\n(?<find>.+?)\n---- put\n(?<put>.*)");

  public static Mutation read(Path file) throws IOException {
    Matcher parts = FORMAT.matcher(Files.readString(file));
    if (!parts.matches()) {
      throw new IOException(file + ": must have the lines 'pitfall: …', 'source: …', '---- find' and '---- put', in this order");
    }
    return new Mutation(parts.group("pitfall"), Path.of(parts.group("source")), parts.group("find"), parts.group("put").stripTrailing());
  }

  public String mutatedSource(Path repository) throws IOException {
    String original = Files.readString(repository.resolve(source));
    if (!original.contains(find) || original.indexOf(find) != original.lastIndexOf(find)) {
      throw new IOException("the mutant's text must occur exactly once in " + source);
    }
    return original.replace(find, put);
  }

  /** Adds the changed classes to the archive under test. The launcher sorts the jars by name, so they replace the original ones. */
  public void install(Path repository, Setup setup) throws IOException {
    Path folder = Files.createDirectory(setup.work().resolve("mutant"));
    Path changed = Files.writeString(folder.resolve(source.getFileName()), mutatedSource(repository));
    Path libraries = setup.current().resolve("lib");
    String classes = folder.resolve("classes").toString();
    runTool("javac", "-proc:none", "-parameters", "-cp", classPath(libraries), "-d", classes, changed.toString());
    runTool("jar", "--create", "--file", libraries.resolve("flotilla-0-mutant.jar").toString(), "-C", classes, ".");
  }

  private static String classPath(Path libraries) throws IOException {
    try (Stream<Path> files = Files.list(libraries)) {
      return files.map(Path::toString).filter(name -> name.endsWith(".jar")).collect(Collectors.joining(File.pathSeparator));
    }
  }

  private static void runTool(String name, String... arguments) throws IOException {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    if (ToolProvider.findFirst(name).orElseThrow(() -> new IOException("a mutant needs a JDK")).run(writer, writer, arguments) != 0) {
      throw new IOException("cannot build the mutant: " + output);
    }
  }
}
