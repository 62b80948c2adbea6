package io.flotilla.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.flotilla.os.UserPaths;
import io.flotilla.text.TextFile;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a configuration file, and those that it includes, as {@link TextFile}s. An included file must exist. The library would skip it, and a
 * node would start without its TLS or its access control.
 */
final class ConfigFile implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
  /** The library's meaning of a name without an extension: all of these that exist, the first one on top. */
  private static final List<String> EXTENSIONS = List.of(".conf", ".json", ".properties");
  private static final int MAX_DEPTH = 20;

  private final Path file;
  private final int depth;

  private ConfigFile(Path file, int depth) {
    this.file = file;
    this.depth = depth;
  }

  /** Throws an {@link IllegalArgumentException} or a {@link ConfigException} that names the file and the cause. */
  static Config read(Path file) {
    return new ConfigFile(file, 0).parse();
  }

  private Config parse() {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException(file + " includes itself");
    }
    ConfigSyntax syntax = file.toString().endsWith(".properties") ? ConfigSyntax.PROPERTIES
        : file.toString().endsWith(".json") ? ConfigSyntax.JSON : ConfigSyntax.CONF;
    try {
      return ConfigFactory.parseString(TextFile.read(file),
          ConfigParseOptions.defaults().setSyntax(syntax).setOriginDescription(file.toString()).setIncluder(this));
    } catch (FileSystemException e) {
      throw new IllegalArgumentException("%s cannot be read (%s)".formatted(file, e.getClass().getSimpleName()), e);
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  @Override
  public ConfigIncluder withFallback(ConfigIncluder library) {
    return this;
  }

  /** A plain name is a URL, a file beside this one, or a resource. */
  @Override
  public ConfigObject include(ConfigIncludeContext context, String name) {
    if (name.matches("(file|https?|jar):.*")) {
      return includeURL(context, urlOf(name));
    }
    Path included = file.toAbsolutePath().resolveSibling(UserPaths.of(name));
    return find(included).or(() -> findResource(name)).orElseThrow(() -> missing(included.toString())).root();
  }

  @Override
  public ConfigObject includeFile(ConfigIncludeContext context, File name) {
    return find(UserPaths.of(name.getPath())).orElseThrow(() -> missing(name.getAbsolutePath())).root();
  }

  @Override
  public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
    return ConfigFactory.parseURL(url, ConfigParseOptions.defaults().setAllowMissing(false)).root();
  }

  @Override
  public ConfigObject includeResources(ConfigIncludeContext context, String name) {
    return findResource(name).orElseThrow(() -> missing(name + " of the class path")).root();
  }

  private Optional<Config> find(Path included) {
    Stream<Path> names = Files.isRegularFile(included) ? Stream.of(included)
        : EXTENSIONS.stream().map(extension -> Path.of(included + extension)).filter(Files::exists);
    return names.map(found -> new ConfigFile(found, depth + 1).parse()).reduce(Config::withFallback);
  }

  private static Optional<Config> findResource(String name) {
    return Optional.of(ConfigFactory.parseResourcesAnySyntax(name.replaceFirst("^/", ""))).filter(found -> !found.root().isEmpty());
  }

  private URL urlOf(String name) {
    try {
      return URI.create(name).toURL();
    } catch (MalformedURLException _) {
      throw missing(name);
    }
  }

  private IllegalArgumentException missing(String included) {
    return new IllegalArgumentException("%s includes %s, which does not exist; correct or remove the include".formatted(file, included));
  }
}
