package io.flotilla.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLConnection;
import java.time.Instant;
import java.util.Properties;

/** The version of this build. Maven writes it into a file next to this class. */
public final class BuildInfo {
  private static final String FILE = "build.properties";

  private BuildInfo() {}

  /** The Maven version, such as {@code 1.2.0}. */
  public static String version() {
    Properties properties = new Properties();
    try (InputStream in = BuildInfo.class.getResourceAsStream(FILE)) {
      properties.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(FILE, e);
    }
    return properties.getProperty("version");
  }

  /** When the jar with this class was written. */
  public static Instant time() {
    try {
      URLConnection file = BuildInfo.class.getResource(FILE).openConnection();
      try (InputStream _ = file.getInputStream()) { // Asking for the time opens the file.
        return Instant.ofEpochMilli(file.getLastModified());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(FILE, e);
    }
  }
}
