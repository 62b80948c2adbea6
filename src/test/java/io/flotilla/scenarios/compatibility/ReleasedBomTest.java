package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.BuildInfo;
import io.flotilla.scenarios.cluster.Maven;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds and tests the examples of the last release in a project that imports the bill of materials. The project is in
 * {@code src/test/resources/bom-project}. It gets today's libraries from a local repository of its own.
 */
@Tag("slow")
@Tag("release")
class ReleasedBomTest {
  private static final Path PROJECT = Path.of("src/test/resources/bom-project");
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final Pattern OWN_ARTIFACT = Pattern.compile("(?m)^  <artifactId>(.*)</artifactId>");

  @TempDir
  private Path folder;

  @AfterEach
  void deleteLinks() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path link : files.filter(Files::isSymbolicLink).toList()) {
        Files.delete(link);
      }
    }
  }

  @Test
  void theProjectPassesItsTestsWithOnlyItsVersionChanged() throws IOException, InterruptedException {
    Path project = copyProject();
    Zips.unpack(Levels.file(Levels.LAST, ReleasedExamplesTest.SOURCES), project.resolve("examples/src"));
    Path repository = folder.resolve("repository");
    linkOtherLibraries(repository);
    installFlotilla(repository.resolve("io/flotilla"));
    Path log = folder.resolve("build.log");

    Maven.run(project, repository, log, "test", "-Dflotilla.version=" + BuildInfo.version());

    assertThat(Files.readString(log)).contains("-- in com.example.shop.ShopTest", "-- in com.example.stock.StockTest",
        "-- in com.example.NodeClassesTest", "-- in com.example.ScenarioClassesTest");
  }

  private Path copyProject() throws IOException {
    Path copy = folder.resolve("project");
    try (Stream<Path> files = Files.walk(PROJECT)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(PROJECT.relativize(file).toString()));
      }
    }
    return copy;
  }

  /** The user's own repository must get no jar of Flotilla, and must offer none of an earlier build. */
  private static void linkOtherLibraries(Path repository) throws IOException {
    for (String parent : List.of("", "io")) {
      Files.createDirectories(repository.resolve(parent));
      try (Stream<Path> groups = Files.list(Maven.localRepository().resolve(parent))) {
        for (Path group : groups.filter(path -> !path.endsWith("io") && !path.endsWith("flotilla")).toList()) {
          Files.createSymbolicLink(repository.resolve(parent).resolve(group.getFileName()), group);
        }
      }
    }
  }

  /** Does what {@code mvn install} would do with the poms and jars of this build. */
  private static void installFlotilla(Path group) throws IOException {
    for (Path module : MODULE.matcher(Files.readString(Path.of("pom.xml"))).results().map(found -> Path.of(found.group(1))).toList()) {
      String artifact = OWN_ARTIFACT.matcher(Files.readString(module.resolve("pom.xml"))).results().findFirst().orElseThrow().group(1);
      String name = artifact + "-" + BuildInfo.version();
      Path installed = Files.createDirectories(group.resolve(artifact).resolve(BuildInfo.version()));
      Files.copy(module.resolve("pom.xml"), installed.resolve(name + ".pom"));
      for (Path jar : List.of(module.resolve("target/" + name + ".jar"), module.resolve("target/attached/" + name + "-library.jar"))) {
        if (Files.exists(jar)) {
          Files.copy(jar, installed.resolve(jar.getFileName()));
        }
      }
    }
  }
}
