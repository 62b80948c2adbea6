package io.flotilla.scenarios.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A released commit with its jars. It is built from the git history once, and kept in the user's folder of caches.
 * {@code -Dflotilla.release.N=DIR} names a checkout of level N that is already built. That folder is only read.
 */
public final class Release {
  /** The releases that tests run. Of the others, only the recorded files are used. */
  private static final Map<Integer, String> COMMITS = Map.of(
      1, "83f65c3452d237054650eef01e52f3cae470310e",
      2, "51f73c8c8db5b61d9eea1535b4eedfc8f6cce325", // version 1.0.0
      6, "60883731b7d6c159a8014941d7d306168ce60a67", // version 1.4.0
      7, "123268403e3d71ead3ff23e579079f479cc660a8"); // version 1.5.0

  private final Path home;

  private Release(Path home) {
    this.home = home;
  }

  /** The release of this level. Skips the calling test if the history does not have it, as in a shallow clone. */
  public static synchronized Release ofLevel(int level) throws IOException, InterruptedException {
    String property = "flotilla.release." + level;
    if (System.getProperty(property) != null) {
      return new Release(Path.of(System.getProperty(property)).toAbsolutePath());
    }
    String commit = COMMITS.get(level);
    Path home = folderOfReleases().resolve(commit);
    if (!Files.exists(home)) {
      assumeTrue(isInHistory(commit),
          "needs commit %.8s in the git history, or its built checkout as -D%s=DIR".formatted(commit, property));
      // Another checkout may look for the same release at the same time, and must not find half of it.
      Path unfinished = Files.createTempDirectory(home.getParent(), "unfinished-");
      build(commit, unfinished);
      Files.move(unfinished, home, StandardCopyOption.ATOMIC_MOVE);
    }
    return new Release(home);
  }

  /** It is outside the checkout, so that neither {@code mvn clean} nor a new clone costs another build. */
  private static Path folderOfReleases() throws IOException {
    Path caches = Optional.ofNullable(System.getenv("XDG_CACHE_HOME")).map(Path::of).filter(Files::isDirectory)
        .orElse(Path.of(System.getProperty("user.home"), ".cache"));
    return Files.createDirectories(caches.resolve("flotilla/releases"));
  }

  /** The built checkout. */
  public Path home() {
    return home;
  }

  /** The class path of the release's node or command line. */
  public String classPath(Program program) {
    return program.classPath(home);
  }

  /** The class path of a program that uses the release's Java client. It includes the release's examples. */
  public String clientClassPath() {
    return classPath(Program.COMMAND) + File.pathSeparator + examplesJar();
  }

  /** The one jar of the thin client, which exists from level 2 on. */
  public Path thinClientJar() {
    return Program.COMMAND.jars(home).stream().filter(jar -> jar.getFileName().toString().startsWith("flotilla-client-"))
        .findFirst().orElseThrow();
  }

  public Path examplesJar() {
    return home.resolve("examples/target/flotilla-examples.jar");
  }

  /** The command that starts the release's node or command line. Add the program's arguments to it. */
  public List<String> command(Program program) {
    return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "@" + Program.nodeModuleIn(home).resolve("jvm/node.options"), "-Xmx256m", "-XX:TieredStopAtLevel=1",
        "-Dflotilla.home=" + home, "-Dflotilla.node.classpath=" + classPath(Program.NODE),
        "-cp", classPath(program), program.mainClass());
  }

  private static boolean isInHistory(String commit) throws InterruptedException {
    try {
      return new ProcessBuilder("git", "cat-file", "-e", commit).directory(Program.HOME.toFile())
          .redirectError(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0;
    } catch (IOException _) {
      return false; // git is not installed
    }
  }

  /** Uses the release's own poms, so that its libraries are the released ones too. Leaves out tests and checks. */
  private static void build(String commit, Path home) throws IOException, InterruptedException {
    Path log = home.resolve("build.log");
    Maven.run(new ProcessBuilder("git", "archive", "--output", home.resolve("source.tar").toString(), commit)
        .directory(Program.HOME.toFile()), log);
    Maven.run(new ProcessBuilder("tar", "xf", "source.tar").directory(home.toFile()), log);
    // Without these elements, the compiler runs inside Maven and without Error Prone. That takes a quarter of the time.
    Path parent = home.resolve("parent/pom.xml");
    Files.writeString(parent, Files.readString(parent).replaceAll("(?s)<(fork|compilerArgs|annotationProcessorPaths)>.*?</\\1>", ""));
    Maven.run(home, Maven.localRepository(), log, "package", "-pl", "cli,examples", "-am", "-Dmaven.test.skip=true",
        "-Dspotless.check.skip=true");
  }
}
