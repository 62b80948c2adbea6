import module java.base;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;

/**
 * The last run in a file of benchmarks/run.
 *
 * @param setup describes the machine and the versions of the peers
 * @param series the repetitions of each measurement, in their order
 */
record Results(String setup, SortedMap<Row, List<JsonNode>> series, List<Double> failoverGapsMillis) {
  static final String WEAKER_READS = "† ZooKeeper's reads (sync, then getData) are not linearizable.";

  record Row(Operation operation, int outstanding, Form form) {
    static final Comparator<Row> ORDER =
        Comparator.comparing(Row::operation).thenComparing(Row::outstanding).thenComparing(Row::form);

    static Row of(JsonNode line) {
      return new Row(Operation.named(line.required("operation").asText()), line.required("connections").asInt(),
          Form.named(line.required("client").asText()));
    }
  }

  static Results read(Path file) throws IOException {
    List<JsonNode> run = new ArrayList<>();
    try (MappingIterator<JsonNode> lines = new ObjectMapper().readerFor(JsonNode.class).readValues(file.toFile())) {
      for (JsonNode line : lines.readAll()) {
        if (line.has("setup")) {
          run.clear();
        }
        run.add(line);
      }
    }
    if (run.isEmpty() || !run.getFirst().has("setup")) {
      throw new IOException("has no line with \"setup\": must be written by benchmarks/run");
    }
    return new Results(run.getFirst().get("setup").asText(),
        run.stream().filter(line -> line.has("operation"))
            .collect(Collectors.groupingBy(Row::of, () -> new TreeMap<>(Row.ORDER), Collectors.toList())),
        run.stream().filter(line -> line.has("failover")).map(line -> line.required("longestGapMillis").asDouble()).toList());
  }

  double rate(Row row) {
    return median(series.get(row).stream().map(line -> line.required("operationsPerSecond").asDouble()).toList());
  }

  /** The median of a latency. A repetition without a successful operation has no latency. */
  double millis(Row row, String field) {
    return median(series.get(row).stream().filter(line -> line.required("operations").asLong() > 0)
        .map(line -> line.required(field).asDouble() / 1_000).toList());
  }

  long errors(Row row) {
    return series.get(row).stream().flatMap(line -> line.required("errors").valueStream()).mapToLong(JsonNode::asLong).sum();
  }

  /** The quotient of the two rates in each repetition that has both. */
  List<Double> ratios(Row measured, Row beside) {
    List<JsonNode> above = series.getOrDefault(measured, List.of());
    List<JsonNode> below = series.getOrDefault(beside, List.of());
    return IntStream.range(0, Math.min(above.size(), below.size()))
        .mapToObj(i -> above.get(i).get("operationsPerSecond").asDouble() / below.get(i).get("operationsPerSecond").asDouble())
        .filter(Double::isFinite).toList();
  }

  boolean hasWeakerReads() {
    return series.keySet().stream().anyMatch(row -> row.form().isWeaker(row.operation()));
  }

  /** Returns NaN if there are no values. */
  static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return sorted.isEmpty() ? Double.NaN : (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }
}
