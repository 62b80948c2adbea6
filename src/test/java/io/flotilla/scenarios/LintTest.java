package io.flotilla.scenarios;

import static io.flotilla.scenarios.build.Checkout.HOME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.build.Checkout;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs ESLint, Pyflakes and ShellCheck. Without one of these programs its test is skipped, unless {@code FLOTILLA_REQUIRE_LINTERS} names it.
 * {@code npm ci --prefix .ci} installs ESLint, and {@code .ci/eslint.config.mjs} has its rules.
 */
@Tag("slow")
@Tag("merge")
class LintTest {
  @Test
  void javaScriptPassesEslint() throws Exception {
    lint(List.of(HOME + "/.ci/node_modules/.bin/eslint", "--max-warnings", "0", "--config", ".ci/eslint.config.mjs"),
        file -> file.toString().matches(".*\\.m?js"));
  }

  @Test
  void pythonPassesPyflakes() throws Exception {
    lint(List.of("pyflakes3"), file -> file.toString().endsWith(".py"));
  }

  @Test
  void shellScriptsPassShellCheck() throws Exception {
    lint(List.of("shellcheck", "--external-sources"), file -> file.toString().endsWith(".sh") || hasShebangOfShell(file));
  }

  private static void lint(List<String> linter, Predicate<Path> isChecked) throws IOException, InterruptedException {
    String program = Path.of(linter.getFirst()).getFileName().toString();
    boolean isInstalled = Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder).resolve(linter.getFirst())));
    assumeTrue(isInstalled || System.getenv().getOrDefault("FLOTILLA_REQUIRE_LINTERS", "").contains(program), "needs " + program);
    List<String> files = Checkout.files().stream().filter(isChecked).map(file -> HOME.relativize(file).toString()).toList();
    assertThat(files).isNotEmpty();

    Process process = new ProcessBuilder(Stream.concat(linter.stream(), files.stream()).toList())
        .directory(HOME.toFile()).redirectErrorStream(true).start();
    String findings = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(findings.replace("%", "%%")).isZero();
  }

  private static boolean hasShebangOfShell(Path file) {
    try (InputStream content = Files.newInputStream(file)) {
      return new String(content.readNBytes(40), StandardCharsets.ISO_8859_1).matches("(?s)#![^\n]*[/ ](ba)?sh\\b.*");
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
