package io.flotilla.bench;

import io.flotilla.terminal.NodeUrl;
import java.net.URI;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the URL of a node for the load generator, which supports only plain HTTP. */
final class PlainNodeUrl implements ITypeConverter<URI> {
  @Override
  public URI convert(String text) {
    URI url = new NodeUrl().convert(text);
    if (!"http".equals(url.getScheme())) {
      throw new TypeConversionException("'%s': must be an http URL, because the benchmarks work only without TLS".formatted(text));
    }
    return url;
  }
}
