package io.flotilla.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file of the web console, from the resource folder {@code console} or from a WebJar. The files contain no data, so they need no login. */
public record ConsoleFile(String contentType, byte[] content) {
  /** The last directive blocks {@code innerHTML}, so that a key or value can never become markup. */
  public static final Map<String, String> HEADERS = Map.of("X-Content-Type-Options", "nosniff", "Cache-Control", "no-cache",
      "Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; "
          + "form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'");

  private static final Pattern PATH = Pattern.compile("/console/[a-z-]+\\.(html|css|js|svg)");
  private static final Map<String, String> TYPES =
      Map.of("html", "text/html; charset=UTF-8", "css", "text/css; charset=UTF-8", "js", "text/javascript; charset=UTF-8", "svg", "image/svg+xml");
  private static final Map<String, String> LIBRARIES = uplotFiles();

  /** The file at this path of a URL. */
  public static Optional<ConsoleFile> at(String path) {
    Matcher file = PATH.matcher(path.equals("/") ? "/console/index.html" : path);
    try (InputStream content = file.matches() ? open(file.group()) : null) {
      return content == null ? Optional.empty() : Optional.of(new ConsoleFile(TYPES.get(file.group(1)), content.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static InputStream open(String path) {
    return ConsoleFile.class.getResourceAsStream(LIBRARIES.getOrDefault(path, path));
  }

  /** The resources of the chart library, by their paths in the console. Their folder is named after the WebJar's version. */
  private static Map<String, String> uplotFiles() {
    try (InputStream description = ConsoleFile.class.getResourceAsStream("/META-INF/maven/org.webjars.npm/uplot/pom.properties")) {
      Properties webJar = new Properties();
      webJar.load(Objects.requireNonNull(description, "the WebJar of uPlot is not on the class path"));
      String folder = "/META-INF/resources/webjars/uplot/%s/dist/".formatted(webJar.getProperty("version"));
      return Map.of("/console/uplot.js", folder + "uPlot.esm.js", "/console/uplot.css", folder + "uPlot.min.css");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
