package io.flotilla.cli.admin;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Opens a link in the user's browser. */
final class Browser {
  private Browser() {}

  /**
   * Does nothing if there is no browser. The browser gets the link in a file that only this account can read. In an argument, another
   * account could see the link with {@code ps}, and use it first.
   */
  static void maybeOpen(URI link) throws IOException {
    Optional<String> program = program();
    if (program.isEmpty()) {
      return;
    }
    Path page = Files.createTempFile("flotilla-console-", ".html");
    Files.writeString(page, "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url=%s\">%n".formatted(link.toASCIIString()));
    try {
      new ProcessBuilder(program.get(), page.toUri().toString()).redirectOutput(Redirect.DISCARD).redirectError(Redirect.DISCARD).start();
    } catch (IOException _) {
      Files.delete(page); // The user still has the printed link.
    }
  }

  private static Optional<String> program() {
    String chosen = System.getenv().getOrDefault("BROWSER", "");
    if (!chosen.isEmpty()) {
      return Optional.of(chosen);
    }
    if (System.getProperty("os.name").startsWith("Mac")) {
      return Optional.of("open");
    }
    boolean hasDisplay = System.getenv("DISPLAY") != null || System.getenv("WAYLAND_DISPLAY") != null;
    return hasDisplay ? Optional.of("xdg-open") : Optional.empty();
  }
}
