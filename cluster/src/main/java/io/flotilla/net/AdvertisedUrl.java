package io.flotilla.net;

import io.flotilla.settings.SettingsReader;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** The URL at which clients reach a port, if an operator has set one. */
public final class AdvertisedUrl {
  private AdvertisedUrl() {}

  /** Throws an {@link IllegalArgumentException} with the key, its value and the rule. */
  public static Optional<URI> read(SettingsReader reader, String key) {
    String text = reader.anyText(key);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      URI url = new URI(text.replaceFirst("/$", "")).parseServerAuthority();
      boolean isRoot = url.toString().matches("https?://[^/?#@]+") && url.getPort() != 0;
      if (isRoot && url.getPort() <= SettingsReader.MAX_PORT && !Hosts.isWildcard(url.getHost())) {
        return Optional.of(url);
      }
    } catch (URISyntaxException _) {
      // Refused below.
    }
    throw new IllegalArgumentException(("%s = %s: must be a URL at which clients reach this node, without a user or a "
        + "path, such as https://n1.example.com:8080").formatted(key, text.replaceFirst("(?s).*@", "...@")));
  }
}
