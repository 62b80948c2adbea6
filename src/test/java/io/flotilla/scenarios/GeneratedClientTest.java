package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.node.LocalToken;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates a client from a node's OpenAPI description with the options of the guide, and runs a program with it. */
@Tag("slow")
@Tag("clients")
class GeneratedClientTest {
  /** Maven copies it there. It contains its own Jackson and Logback, so it must stay off the class path. */
  private static final Path GENERATOR = Path.of("target/openapi/openapi-generator-cli.jar").toAbsolutePath();
  private static final String OPTIONS =
      "-g java --library apache-httpclient -p containerDefaultToNull=true,openApiNullable=false,useJakartaEe=true";

  @TempDir
  private Path folder;

  @Test
  void itWritesAndReadsBytesAndGetsA412() throws IOException, InterruptedException {
    assertThat(Path.of("docs", "http-api-guide.md")).content().contains(OPTIONS);
    Path data = folder.resolve("data");
    try (LocalCluster cluster = LocalCluster.start(data, 1, "flotilla.access=on", LocalCluster.PATIENT)) {
      Files.writeString(folder.resolve("openapi.json"), cluster.get("n1", "/v1/openapi.json").body());
      java(List.of("-jar", GENERATOR.toString(), "generate", "-i", "openapi.json", "-o", "client"), OPTIONS.split(" "));
      // Java compiles the generated classes beside a source file when it runs that file.
      Path program = Files.copy(Path.of("src/test/resources/openapi/UseClient.java"),
          folder.resolve("client/src/main/java/UseClient.java"));

      String output = java(List.of("-cp", System.getProperty("java.class.path"), program.toString()),
          cluster.url("n1").toString(), data.resolve("n1").resolve(LocalToken.FILE).toString());

      assertThat(output).contains("""
          written: 1
          read: 00ff0d0ac328
          scanned: a/b 00ff0d0ac328
          second write: 412 not-applied at version 1
          batch: 412 not-applied at version 1
          """);
    }
  }

  private String java(List<String> program, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(program);
    command.addAll(List.of(arguments));
    Cli.Result result = Cli.run(new ProcessBuilder(command).directory(folder.toFile()));
    assertThat(result.status()).as("%s", result).isZero();
    return result.out();
  }
}
