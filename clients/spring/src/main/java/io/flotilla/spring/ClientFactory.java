package io.flotilla.spring;

import io.flotilla.client.Flotilla;
import io.flotilla.client.FlotillaBuilder;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.NotAppliedException.Reason;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.util.ResourceUtils;

/** Makes the client from the settings. Each failure names the setting to correct. */
final class ClientFactory {
  private static final System.Logger LOG = System.getLogger("io.flotilla.spring");
  private static final int MAX_TOKEN_BYTES = 4096;
  /** The characters around the word may be blanks or any byte order mark. */
  private static final Pattern ONE_WORD = Pattern.compile("\\P{Graph}*(\\p{Graph}+)\\P{Graph}*");

  private ClientFactory() {}

  static FlotillaBuilder builder(Settings settings, Supplier<SslBundles> bundles) {
    settings.throwIfUnknown();
    settings.throwIfBoth(Settings.TOKEN, Settings.TOKEN_FILE);
    settings.throwIfBoth(Settings.CA_FILE, Settings.SSL_BUNDLE);

    FlotillaBuilder builder = Settings.checked(Settings.URLS, () -> Flotilla.at(settings.urls().orElseThrow()));
    settings.get(Settings.TIMEOUT, Duration.class)
        .ifPresent(timeout -> Settings.checked(Settings.TIMEOUT, () -> builder.timeout(timeout)));
    settings.text(Settings.TOKEN)
        .ifPresent(token -> Settings.checked(Settings.TOKEN, () -> builder.token(token)));
    settings.text(Settings.TOKEN_FILE)
        .ifPresent(file -> builder.tokenSupplier(tokenIn(file)));
    settings.text(Settings.CA_FILE)
        .ifPresent(file -> Settings.checked(Settings.CA_FILE, () -> trust(builder, file)));
    settings.text(Settings.SSL_BUNDLE)
        .ifPresent(name -> Settings.checked(Settings.SSL_BUNDLE, () -> builder.sslContext(contextOf(bundles.get(), name))));
    return builder;
  }

  private static FlotillaBuilder trust(FlotillaBuilder builder, String file) throws IOException {
    Optional<Resource> resource = resourceOf(file);
    return resource.isPresent() ? builder.trustResource(resource.get().getURL()) : builder.trust(ResourceUtils.getFile(file).toPath());
  }

  /** A resource of the class path may be in a jar, where it is no file. */
  private static Optional<Resource> resourceOf(String file) {
    String prefix = ResourceUtils.CLASSPATH_URL_PREFIX;
    return file.startsWith(prefix) ? Optional.of(new ClassPathResource(file.substring(prefix.length()))) : Optional.empty();
  }

  /** Finds the resource now, because the client's threads may have another class loader. */
  private static Supplier<String> tokenIn(String file) {
    Optional<Resource> resource = resourceOf(file);
    return () -> Settings.checked(Settings.TOKEN_FILE, () -> readToken(file, resource));
  }

  private static String readToken(String file, Optional<Resource> resource) throws IOException {
    try (InputStream input = resource.isPresent() ? resource.get().getInputStream() : new FileInputStream(ResourceUtils.getFile(file))) {
      String text = new String(input.readNBytes(MAX_TOKEN_BYTES + 1), StandardCharsets.ISO_8859_1);
      Matcher word = ONE_WORD.matcher(text.replace("\0", "")); // UTF-16 has a zero in each character.
      if (text.length() > MAX_TOKEN_BYTES || !word.matches()) {
        throw new IOException(file + ": must contain one token and nothing else, in at most " + MAX_TOKEN_BYTES + " bytes");
      }
      return word.group(1);
    }
  }

  private static SSLContext contextOf(SslBundles bundles, String name) {
    SslBundle bundle = bundles.getBundle(name);
    if (bundle.getOptions().isSpecified()) {
      throw new IllegalArgumentException("the bundle '" + name + "' must not have options, because the client cannot apply them");
    }
    return bundle.createSslContext();
  }

  static Flotilla connect(FlotillaBuilder builder, Settings settings) {
    boolean failsFast = settings.get(Settings.FAIL_FAST, Boolean.class).orElse(true);
    try {
      return builder.connect();
    } catch (IllegalArgumentException e) {
      throw new StartupException(Settings.URLS + ": " + e.getMessage());
    } catch (NotAppliedException e) {
      if (failsFast || e.reason() != Reason.UNAVAILABLE) {
        throw new StartupException(explain(e, settings));
      }
      LOG.log(System.Logger.Level.WARNING, "Starting although Flotilla is unavailable: " + e.getMessage());
      return builder.build();
    }
  }

  private static String explain(NotAppliedException failure, Settings settings) {
    String message = ": " + failure.getMessage();
    return switch (failure.reason()) {
      case UNAUTHORIZED -> (settings.text(Settings.TOKEN_FILE).isPresent() ? Settings.TOKEN_FILE : Settings.TOKEN) + message;
      case UNTRUSTED -> (settings.text(Settings.CA_FILE).isPresent() ? Settings.CA_FILE : Settings.SSL_BUNDLE) + message;
      case UNAVAILABLE -> Settings.URLS + message + ". To start while the cluster is down, set flotilla.fail-fast=false";
      default -> Settings.URLS + message;
    };
  }
}
