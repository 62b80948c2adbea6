package io.flotilla.simulation.mutant;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** A JVM that runs {@link MutantHunt}, and plays one mutant at a time. It ends when this JVM closes its input, or ends too. */
final class Hunter implements AutoCloseable {
  private final Process process;
  private final Writer files;
  private final BufferedReader findings;

  Hunter(Path temporary) throws IOException {
    // Without the optimizing compiler, because it would have to start again for each mutant.
    List<String> command = List.of(ProcessHandle.current().info().command().orElseThrow(), "-Xmx1g", "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1", "--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED",
        "-javaagent:" + agent(temporary), "-cp", System.getProperty("java.class.path"), MutantHunt.class.getName());
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    files = process.outputWriter(StandardCharsets.UTF_8);
    findings = process.inputReader(StandardCharsets.UTF_8);
  }

  private static Path agent(Path temporary) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Implant.class.getName());
    manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
    Path jar = Files.createTempFile(temporary, "implant", ".jar");
    try (OutputStream file = Files.newOutputStream(jar); JarOutputStream _ = new JarOutputStream(file, manifest)) {
      return jar;   // contains only the manifest, because the class is on the class path
    }
  }

  Finding play(Mutant mutant) throws IOException {
    return ask(mutant.file(), mutant);
  }

  Finding playLesson(Mutant mutant) throws IOException {
    return ask(MutantHunt.LESSON + mutant.file(), mutant);
  }

  private Finding ask(String request, Mutant mutant) throws IOException {
    files.write(request + "\n");
    files.flush();
    for (String line = findings.readLine(); line != null; line = findings.readLine()) {
      if (line.startsWith(Finding.MARK)) {
        return Finding.parse(line);
      }
    }
    throw new IOException("the JVM ended while it played the mutant " + mutant.name());
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
