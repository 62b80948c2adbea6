package io.flotilla.signer;

import io.flotilla.settings.SettingsReader;
import java.net.URI;
import java.net.URISyntaxException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the URL of an S3 server. The result has a port and no path. */
public final class S3Endpoint implements ITypeConverter<URI> {
  @Override
  public URI convert(String text) {
    try {
      URI url = new URI(text).parseServerAuthority();
      if (text.matches("https?://[^/?#@]+/?") && url.getPort() != 0 && url.getPort() <= SettingsReader.MAX_PORT) {
        return URI.create(url.getScheme() + "://" + url.getHost() + ":" + (url.getPort() < 0 ? usualPort(url) : url.getPort()));
      }
    } catch (URISyntaxException _) {
      // Gets the same message as a URL with a path.
    }
    throw new TypeConversionException("'%s': must be a URL without a path, such as http://127.0.0.1:9000".formatted(text));
  }

  /** The header {@code Host}, as the JDK's client sends it. */
  public static String hostOf(URI url) {
    return url.getPort() == usualPort(url) ? url.getHost() : url.getRawAuthority();
  }

  private static int usualPort(URI url) {
    return url.getScheme().equals("https") ? 443 : 80;
  }
}
