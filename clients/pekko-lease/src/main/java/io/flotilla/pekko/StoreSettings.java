package io.flotilla.pekko;

import com.typesafe.config.Config;
import io.flotilla.client.Flotilla;
import io.flotilla.client.FlotillaBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The keys of a lease's block that say how to reach the store. An empty text means that the key is not set. */
record StoreSettings(List<String> urls, String token, String tokenFile, String caFile) {
  private static final int MAX_TOKEN_BYTES = 64 << 10;

  /** Checks all that it can without reading a file. */
  static StoreSettings from(Config block) {
    List<String> urls = block.getStringList("urls");
    StoreSettings settings =
        new StoreSettings(urls, block.getString("token"), block.getString("token-file"), block.getString("ca-file"));
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("urls = []: must list the nodes of the store, such as [\"https://a:8080\"]");
    }
    if (!settings.token.isEmpty() && !settings.tokenFile.isEmpty()) {
      throw new IllegalArgumentException("token and token-file: at most one of them must be set");
    }
    settings.builder();
    return settings;
  }

  private FlotillaBuilder builder() {
    return token.isEmpty() ? Flotilla.at(urls) : Flotilla.at(urls).token(token);
  }

  /** Blocks, because it reads the files. It contacts no node. */
  Flotilla newClient() {
    FlotillaBuilder builder = builder();
    if (!tokenFile.isEmpty()) {
      builder.tokenSupplier(this::readToken);
    }
    if (!caFile.isEmpty()) {
      builder.trust(Path.of(caFile));
    }
    return builder.build();
  }

  private String readToken() {
    try (InputStream input = Files.newInputStream(Path.of(tokenFile))) {
      String text = new String(input.readNBytes(MAX_TOKEN_BYTES), StandardCharsets.UTF_8);
      builder().token(text); // Checks the text here, so that the error names the file.
      return text;
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException("token-file = " + tokenFile + ": cannot be used: " + e, e);
    }
  }

  /** Leaves out the token. */
  @Override
  public String toString() {
    return urls.toString();
  }
}
