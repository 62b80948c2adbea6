import module java.base;
import module java.net.http;

/**
 * Creates ConfigMaps in two Kubernetes, and prints each system's rate in each round. Arguments: the servers' certificate, a token, the URLs
 * of the API servers on Flotilla and on etcd, the rounds, the seconds of the warm-up and of a round, and the bytes of a map's random text.
 */
final class Creations {
  private static final int OUTSTANDING = 32;
  private static final List<String> SYSTEMS = List.of("flotilla", "etcd");
  private static final String MAP = "{\"metadata\":{\"name\":\"map-%d\"},\"data\":{\"text\":\"%s\"}}";
  private static final AtomicLong NAMES = new AtomicLong();

  static void main(String[] args) throws Exception {
    Map<String, String> urls = Map.of("flotilla", args[2], "etcd", args[3]);
    Duration warmUp = Duration.ofSeconds(Long.parseLong(args[5]));
    Duration duration = Duration.ofSeconds(Long.parseLong(args[6]));
    int textBytes = Integer.parseInt(args[7]);
    try (HttpClient http = HttpClient.newBuilder().sslContext(trusting(Path.of(args[0]))).build()) {
      for (String system : SYSTEMS) {
        Outstanding.rate(OUTSTANDING, warmUp, () -> create(http, urls.get(system), args[1], textBytes));
      }
      for (int round = 0; round < Integer.parseInt(args[4]); round++) {
        for (String system : round % 2 == 0 ? SYSTEMS : SYSTEMS.reversed()) {
          double rate = Outstanding.rate(OUTSTANDING, duration, () -> create(http, urls.get(system), args[1], textBytes));
          System.out.printf(Locale.ROOT, "%s %.1f%n", system, rate);
        }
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
