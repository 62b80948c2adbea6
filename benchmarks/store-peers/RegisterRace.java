import module java.base;

/**
 * Conditional writes of one register: first by one client, then by one client at each node. A client learns the current version from
 * each answer. Arguments: the number of rounds, and the nodes' URLs.
 *
 * <p>Each round prints a line: the successes per second of all clients, of the one client, and of the client with the fewest.
 */
final class RegisterRace {
  private static final Pattern VERSION = Pattern.compile("\"version\":(\\d+)");
  private static final int TIMEOUT_MILLIS = 15_000;

  private record Outcome(double perSecond, double fewestPerSecond) {}

  private final String node;
  private long version;
  private long successes;

  private RegisterRace(String node) {
    this.node = node;
  }

  static void main(String[] args) throws Exception {
    List<String> nodes = List.of(args).subList(1, args.length);
    for (int round = 0; round < Integer.parseInt(args[0]); round++) {
      Outcome one = race(nodes.subList(0, 1));
      Outcome all = race(nodes);
      System.out.printf(Locale.ROOT, "%.0f %.0f %.0f%n", all.perSecond, one.perSecond, all.fewestPerSecond);
    }
  }

  private static Outcome race(List<String> nodes) throws Exception {
    List<RegisterRace> clients = nodes.stream().map(RegisterRace::new).toList();
    long startedNanos = System.nanoTime();
    Clients.micros(clients.size(), client -> clients.get(client).write());
    double seconds = (System.nanoTime() - startedNanos) / 1e9;
    LongSummaryStatistics counts = clients.stream().mapToLong(client -> client.successes).summaryStatistics();
    return new Outcome(counts.getSum() / seconds, counts.getMin() / seconds);
  }

  /** Uses the JDK's older client, which leaves more processor time to the nodes. */
  private void write() throws IOException {
    URL url = URI.create(node + "/v1/registers/bench-race?version=" + version).toURL();
    HttpURLConnection request = (HttpURLConnection) url.openConnection();
    request.setRequestMethod("PUT");
    request.setRequestProperty("Content-Type", "application/octet-stream");
    request.setReadTimeout(TIMEOUT_MILLIS);
    request.setDoOutput(true);
    request.getOutputStream().write(node.getBytes(StandardCharsets.UTF_8));
    int status = request.getResponseCode();
    try (InputStream body = status == 200 ? request.getInputStream() : request.getErrorStream()) {
      onAnswer(status, new String(body.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private void onAnswer(int status, String body) throws IOException {
    Matcher current = VERSION.matcher(body);
    if (status == 503 || status == 504) {
      System.err.printf("  warning: %s answered %s%n", node, body);
    } else if (current.find()) {
      version = Long.parseLong(current.group(1));
      successes += status == 200 ? 1 : 0;
    } else {
      throw new IOException("%s answered %d: %s".formatted(node, status, body));
    }
  }
}
