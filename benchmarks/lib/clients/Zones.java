import module java.base;

/** The client of {@code benchmarks/zones}, for one system. It prints a line for each measurement, from which the script makes the tables. */
final class Zones {
  private static final Duration WARM_UP_TURN = Duration.ofSeconds(1);
  private static final Duration LEAD_IN = Duration.ofMillis(250);
  private static final int MIN_OPERATIONS = 5;
  private static final int ATTEMPTS = 3;
  private static final int REST_PORT = 8080;
  private static final Map<String, String> GROUPS = Map.of("etcd", "flotilla-etcd_1", "zookeeper", "zk_1");

  private Path work;
  private String system;

  void main(String[] arguments) throws Exception {
    work = Path.of(arguments[0]);
    system = arguments[1];
    Map<String, ZoneRow> all = Stream.of(ZoneEtcd.ROWS, ZoneZooKeeper.ROWS)
        .flatMap(List::stream).collect(Collectors.toMap(ZoneRow::name, row -> row));
    List<ZoneRow> rows = Stream.of(arguments[2].split(",")).map(all::get).toList();
    String[] places = arguments[4].split(",", -1);
    warmUp(rows, places, Duration.ofSeconds(Long.parseLong(arguments[5])));
    for (int round = 0; round < Integer.parseInt(arguments[7]); round++) {
      for (String delay : arguments[3].split(",", -1)) {
        measureAll(rows, delay, places, Duration.ofSeconds(Long.parseLong(arguments[6])));
      }
    }
  }

  private void measureAll(List<ZoneRow> rows, String delay, String[] places, Duration duration) throws Exception {
    setRoundTrip(delay);
    for (ZoneRow row : rows) {
      for (String place : places) {
        measure(row, delay, place, duration);
      }
    }
  }

  /** Without a delay, the JIT compilers see many times as many operations. All rows get the same time, however long their set-up takes. */
  private void warmUp(List<ZoneRow> rows, String[] places, Duration duration) throws Exception {
    setRoundTrip("0");
    Instant end = Instant.now().plus(duration);
    Instant nextReport = Instant.MIN;
    Map<String, Long> spentNanos = new HashMap<>();
    while (Instant.now().isBefore(end)) {
      if (Instant.now().isAfter(nextReport)) {
        System.err.printf("%s: warming up for another %d s%n", system, Instant.now().until(end).plusMillis(500).toSeconds());
        nextReport = Instant.now().plusSeconds(15);
      }
      ZoneRow row = Collections.min(rows, Comparator.comparing(each -> spentNanos.getOrDefault(each.name(), 0L)));
      long startNanos = System.nanoTime();
      for (String place : places) {
        new ZoneRun(hostAt(place, awaitLeader(row)), Duration.ZERO, WARM_UP_TURN, 1).play(row);
      }
      spentNanos.merge(row.name(), System.nanoTime() - startNanos, Long::sum);
    }
  }

  private void measure(ZoneRow row, String delay, String place, Duration duration) throws Exception {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int leader = awaitLeader(row);
      int host = hostAt(place, leader);
      ZoneRun run = new ZoneRun(host, LEAD_IN, duration, MIN_OPERATIONS);
      if (!run.play(row)) {
        continue;
      }
      if (awaitLeader(row) == leader) {
        System.err.printf("%s, %s ms, %s at the %s n%d: %s%n", system, delay, row.name(), place, host, run);
        System.out.printf(Locale.ROOT, "%s %s %s %.3f %.2f %s%n", delay, place, row.name(), run.medianMillis(), run.kilobytesForEach(),
            row.title());
        return;
      }
      System.err.printf("%s: the leader changed during %s%n", system, row.name());
    }
    throw new IOException("%s has failed %d times on %s".formatted(row.name(), ATTEMPTS, system));
  }

  private void setRoundTrip(String millis) throws IOException {
    Files.writeString(work.resolve("round-trip"), millis + "\n");
  }

  private static int hostAt(String place, int leader) {
    return place.equals("leader") ? leader : leader % 3 + 1;
  }

  private int awaitLeader(ZoneRow row) throws IOException, InterruptedException {
    for (Instant end = Instant.now().plusSeconds(60); Instant.now().isBefore(end); Thread.sleep(200)) {
      for (int host = 1; host <= 3; host++) {
        if (leads(host, GROUPS.get(row.name().split("-", 2)[0]))) {
          return host;
        }
      }
    }
    throw new IOException("%s has no leader for %s".formatted(system, row.name()));
  }

  private boolean leads(int host, String group) throws IOException {
    return switch (system) {
      case "etcd" -> ZoneEtcd.leads(host);
      case "zookeeper" -> ZoneZooKeeper.leads(host);
      default -> nodeLeads(host, group);
    };
  }

  private static boolean nodeLeads(int host, String group) throws IOException {
    try (Socket socket = ZoneRun.open(host, REST_PORT)) {
      return new BareHttp(socket).send("GET", "/v1/groups/" + group, Map.of(), "").response().contains("\"leader\":\"n" + host + "\"");
    } catch (ProtocolException _) {
      return false; // A service creates its group after the nodes' start.
    }
  }
}
