package io.flotilla.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file of the web console, from the resource folder {@code console}. The files contain no data, so they need no login. */
public record ConsoleFile(String contentType, byte[] content) {
  /** The last directive blocks {@code innerHTML}, so that a key or value can never become markup. */
  public static final Map<String, String> HEADERS = Map.of("X-Content-Type-Options", "nosniff", "Cache-Control", "no-cache",
      "Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; "
          + "form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'");

  private static final Pattern PATH = Pattern.compile("/console/[a-z-]+\\.(html|css|js|svg)");
  private static final Map<String, String> TYPES =
      Map.of("html", "text/html; charset=utf-8", "css", "text/css; charset=utf-8", "js", "text/javascript; charset=utf-8", "svg", "image/svg+xml");

  /** The file at this path of a URL. */
  public static Optional<ConsoleFile> at(String path) {
    Matcher file = PATH.matcher(path.equals("/") ? "/console/index.html" : path);
    try (InputStream content = file.matches() ? ConsoleFile.class.getResourceAsStream(file.group()) : null) {
      return content == null ? Optional.empty() : Optional.of(new ConsoleFile(TYPES.get(file.group(1)), content.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
