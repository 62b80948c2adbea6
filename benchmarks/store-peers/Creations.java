import module java.base;
import module java.net.http;

/**
 * Creates ConfigMaps of 1 KB in two Kubernetes. Arguments: the servers' certificate, a token, and the URLs of the two
 * API servers.
 */
final class Creations {
  private static final int OUTSTANDING = 32;
  private static final Duration ROUND = Duration.ofSeconds(4);
  private static final Duration PRIME = Duration.ofSeconds(30);
  private static final String MAP =
      "{\"metadata\":{\"name\":\"map-%d\"},\"data\":{\"text\":\"" + "x".repeat(1_000) + "\"}}";
  private static final AtomicLong NAMES = new AtomicLong();

  static void main(String[] args) throws Exception {
    try (HttpClient http = HttpClient.newBuilder().sslContext(trusting(Path.of(args[0]))).build()) {
      Supplier<CompletionStage<?>> ours = () -> create(http, args[2], args[1]);
      Supplier<CompletionStage<?>> theirs = () -> create(http, args[3], args[1]);
      Outstanding.rate(OUTSTANDING, PRIME, ours);
      Outstanding.rate(OUTSTANDING, PRIME, theirs);
      Pairs.compare("ConfigMaps that Kubernetes creates a second, %d outstanding".formatted(OUTSTANDING), 0,
          () -> Outstanding.rate(OUTSTANDING, ROUND, ours), () -> Outstanding.rate(OUTSTANDING, ROUND, theirs));
    }
  }

  private static CompletionStage<?> create(HttpClient http, String url, String token) {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/api/v1/namespaces/default/configmaps"))
        .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(MAP.formatted(NAMES.incrementAndGet()))).build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenAccept(response -> {
      if (response.statusCode() != 201) {
        throw new IllegalStateException(response.body());
      }
    });
  }

  private static SSLContext trusting(Path certificate) throws Exception {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    try (InputStream input = Files.newInputStream(certificate)) {
      trusted.setCertificateEntry("server", CertificateFactory.getInstance("X.509").generateCertificate(input));
    }
    TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, managers.getTrustManagers(), null);
    return context;
  }
}
