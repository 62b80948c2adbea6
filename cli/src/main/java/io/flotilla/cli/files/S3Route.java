package io.flotilla.cli.files;

import io.flotilla.text.Printable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** How requests reach a store: the trusted certificates, the proxy, and the place of the bucket's name in the URL. */
record S3Route(Optional<SSLContext> trusted, String caAdvice, Optional<HttpsProxy> proxy, boolean hasVirtualHosts) {
  static final String STYLE_VARIABLE = "FLOTILLA_S3_ADDRESSING_STYLE";

  /**
   * Where one request goes.
   *
   * @param resource path and query, in the form that is signed
   */
  record Destination(URI server, String resource, Optional<HttpsProxy> proxy) {
    @Override
    public String toString() {
      return server + proxy.map(used -> " (through " + used + ")").orElse("");
    }
  }

  static S3Route to(List<URI> endpoints, CaOption authorities, Map<String, String> environment) throws IOException {
    boolean hasVirtualHosts = switch (environment.getOrDefault(STYLE_VARIABLE, "").strip()) {
      case "", "path" -> false;
      case "virtual" -> true;
      case String other ->
          throw new IOException("%s = %s: must be path or virtual".formatted(STYLE_VARIABLE, Printable.line(other)));
    };
    boolean usesTls = endpoints.stream().anyMatch(endpoint -> endpoint.getScheme().equals("https"));
    Optional<SSLContext> trusted = usesTls ? authorities.orVariable(environment) : Optional.empty();
    return new S3Route(trusted, authorities.advice(), HttpsProxy.of(endpoints, environment), hasVirtualHosts);
  }

  HttpClient.Builder newClient() {
    HttpClient.Builder builder = HttpClient.newBuilder();
    trusted.ifPresent(builder::sslContext);
    proxy.ifPresent(builder::proxy);
    return builder;
  }

  /** An IP address has no subdomains, so the bucket then stays in the path, as in AWS's SDKs. */
  Destination destinationOf(StoreRequest request, URI endpoint) throws IOException {
    String bucket = request.url().bucket();
    boolean isAddress = NoProxy.addressOf(endpoint.getHost()).isPresent();
    if (!hasVirtualHosts || bucket.isEmpty() || isAddress) {
      return destination(endpoint, request.resource());
    }
    URI server = URI.create("%s://%s.%s".formatted(endpoint.getScheme(), bucket, endpoint.getRawAuthority()));
    if (server.getHost() == null) {
      throw new IOException("%s is not a valid host name; set %s=path".formatted(server, STYLE_VARIABLE));
    }
    return destination(server, request.resourceInBucket());
  }

  private Destination destination(URI server, String resource) {
    return new Destination(server, resource, proxy.filter(candidate -> candidate.isUsedFor(server)));
  }
}
