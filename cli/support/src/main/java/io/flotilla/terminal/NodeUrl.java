package io.flotilla.terminal;

import io.flotilla.settings.SettingsReader;
import java.net.URI;
import java.net.URISyntaxException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a node's URL, as {@code up} prints it: only host and port, no path. */
public final class NodeUrl implements ITypeConverter<URI> {
  @Override
  public URI convert(String text) {
    try {
      URI url = new URI(text).parseServerAuthority();
      boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
      boolean isRoot = url.getHost() != null && url.getPort() > 0 && url.getPort() <= SettingsReader.MAX_PORT
          && (url.getPath().isEmpty() || url.getPath().equals("/"));
      if (isHttp && isRoot && url.getQuery() == null && url.getFragment() == null) {
        return url;
      }
    } catch (URISyntaxException _) {
      // Reported below, like all other invalid URLs.
    }
    throw new TypeConversionException("'%s': must be a URL with a host and a port from 1 to %d, such as http://127.0.0.1:8080"
        .formatted(text, SettingsReader.MAX_PORT));
  }
}
