import module java.base;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import site.ycsb.DB;
import site.ycsb.WorkloadException;
import site.ycsb.measurements.Measurements;
import site.ycsb.workloads.CoreWorkload;

/**
 * Runs YCSB's core workloads on one store. YCSB's own client starts a JVM for each workload, so a short run would mostly
 * measure the compiler. This process stays, and reads orders from its input: {@code load}, or a workload with the
 * milliseconds of its warm-up and of its measurement. It answers each with a line of JSON. Any failed operation ends it.
 */
final class Workloads {
  static final String TABLE = "usertable";
  static final int COLUMNS = 10;

  private static final int ROWS = Integer.getInteger("rows");
  private static final int THREADS = Integer.getInteger("threads");
  /** The load is not compared, and more threads end it sooner. */
  private static final int LOADING_THREADS = 128;

  /** The shares of operations in YCSB's files {@code workloada} to {@code workloadf}. */
  private static final Map<String, Map<String, String>> MIXES = Map.of(
      "A", Map.of("readproportion", "0.5", "updateproportion", "0.5"),
      "B", Map.of("readproportion", "0.95", "updateproportion", "0.05"),
      "C", Map.of("readproportion", "1"),
      "E", Map.of("scanproportion", "0.95", "insertproportion", "0.05", "maxscanlength", "100"),
      "F", Map.of("readproportion", "0.5", "readmodifywriteproportion", "0.5"));

  private final DB store;
  /** Each workload is kept, so that E inserts further rows in its next round. */
  private final Map<String, CoreWorkload> workloads = new HashMap<>();

  private Workloads(DB store) {
    this.store = store;
  }

  /** All threads share the binding. It must throw if an operation fails, because the workloads ignore its status. */
  static void serve(DB store) {
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
      failure.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    Measurements.setProperties(propertiesOf(Map.of()));
    Workloads runner = new Workloads(store);
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      String[] order = line.split(" ");
      IO.println(order[0].equals("load") ? runner.load() : runner.run(order[0], millis(order[1]), millis(order[2])));
    }
    System.exit(0);
  }

  static void requireWholeRow(String key, int columns) {
    if (columns != COLUMNS) {
      throw new IllegalStateException("the row %s has %d columns instead of %d".formatted(key, columns, COLUMNS));
    }
  }

  private String load() {
    CoreWorkload workload = create(Map.of());
    AtomicInteger left = new AtomicInteger(ROWS);
    return measure(LOADING_THREADS, () -> left.getAndDecrement() > 0, () -> workload.doInsert(store, null));
  }

  private String run(String name, Duration warmUp, Duration measured) {
    CoreWorkload workload = workloads.computeIfAbsent(name, _ -> create(MIXES.get(name)));
    Runnable operation = () -> workload.doTransaction(store, null);
    String _ = measure(THREADS, during(warmUp), operation);
    return measure(THREADS, during(measured), operation);
  }

  private static String measure(int threads, BooleanSupplier continues, Runnable operation) {
    Recorder micros = new Recorder(3);
    long startNanos = System.nanoTime();
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      for (int i = 0; i < threads; i++) {
        pool.execute(() -> repeat(continues, operation, micros));
      }
    }
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    Histogram latencies = micros.getIntervalHistogram();
    return String.format(Locale.ROOT, "{\"operationsPerSecond\":%.1f,\"p99Micros\":%d}",
        latencies.getTotalCount() / seconds, latencies.getValueAtPercentile(99));
  }

  private static void repeat(BooleanSupplier continues, Runnable operation, Recorder micros) {
    while (continues.getAsBoolean()) {
      long startNanos = System.nanoTime();
      operation.run();
      micros.recordValue((System.nanoTime() - startNanos) / 1000);
    }
  }

  private static BooleanSupplier during(Duration time) {
    long endNanos = System.nanoTime() + time.toNanos();
    return () -> System.nanoTime() - endNanos < 0;
  }

  private static Duration millis(String text) {
    return Duration.ofMillis(Long.parseLong(text));
  }

  private static CoreWorkload create(Map<String, String> mix) {
    CoreWorkload workload = new CoreWorkload();
    try {
      workload.init(propertiesOf(mix));
    } catch (WorkloadException e) {
      throw new IllegalStateException(e);
    }
    return workload;
  }

  private static Properties propertiesOf(Map<String, String> mix) {
    Properties properties = new Properties();
    properties.putAll(Map.of("table", TABLE, "recordcount", "" + ROWS, "operationcount", "" + ROWS,
        "fieldcount", "" + COLUMNS, "fieldlength", "100", "writeallfields", System.getProperty("whole-rows"),
        "requestdistribution", "zipfian", "readproportion", "0", "updateproportion", "0"));
    properties.putAll(mix);
    return properties;
  }
}
