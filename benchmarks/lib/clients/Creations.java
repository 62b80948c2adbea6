import module java.base;
import module java.net.http;

/**
 * Creates ConfigMaps in Kubernetes, and prints the rate of each round. Arguments: the API server's certificate, a token, its URL, the
 * rounds, the seconds of the warm-up and of a round, and the bytes of a map's random text.
 */
final class Creations {
  private static final int OUTSTANDING = 32;
  private static final String MAP = "{\"metadata\":{\"name\":\"map-%d\"},\"data\":{\"text\":\"%s\"}}";
  private static final AtomicLong NAMES = new AtomicLong();

  static void main(String[] args) throws Exception {
    Duration warmUp = Duration.ofSeconds(Long.parseLong(args[4]));
    Duration duration = Duration.ofSeconds(Long.parseLong(args[5]));
    int textBytes = Integer.parseInt(args[6]);
    try (HttpClient http = HttpClient.newBuilder().sslContext(trusting(Path.of(args[0]))).build()) {
      Outstanding.rate(OUTSTANDING, warmUp, () -> create(http, args[2], args[1], textBytes));
      for (int round = 0; round < Integer.parseInt(args[3]); round++) {
        System.out.printf(Locale.ROOT, "%.1f%n", Outstanding.rate(OUTSTANDING, duration, () -> create(http, args[2], args[1], textBytes)));
      }
    }
  }

  private static CompletionStage<?> create(HttpClient http, String url, String token, int textBytes) {
    byte[] noise = new byte[textBytes * 3 / 4];
    ThreadLocalRandom.current().nextBytes(noise);
    String map = MAP.formatted(NAMES.incrementAndGet(), Base64.getEncoder().encodeToString(noise));
    HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/api/v1/namespaces/default/configmaps"))
        .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(map)).build();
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
