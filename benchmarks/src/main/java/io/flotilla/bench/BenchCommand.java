package io.flotilla.bench;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.client.KvClients;
import io.flotilla.signer.S3Target;
import io.flotilla.terminal.Interruption;
import io.flotilla.terminal.Subcommand;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code flotilla bench}: makes one measurement for each combination of read share and connections. All run in this process, one after the
 * other, so all but the first use a warm client.
 */
@Command(name = "bench", mixinStandardHelpOptions = true, subcommands = {FailoverCommand.class, MovesCommand.class},
    description = "Sends load to a cluster and measures throughput and latency.",
    footer = {"", "Without --rate, each connection starts its next operation when the previous one completes (closed loop). With --rate, operations",
      "start at fixed times (open loop), and latency counts from the time at which an operation should have started.",
      "With access control, set FLOTILLA_ACCESS_TOKEN to a token that may write the prefix bench-.",
      "With --s3, endpoints and credentials are resolved as for 'flotilla files'. The objects stay in the bucket.",
      "Exit status: 0 success, 1 no operation succeeded in a measurement, 2 wrong usage."})
public final class BenchCommand implements Callable<Integer>, Subcommand {
  /** The client that sends the operations. */
  enum ClientKind {
    http, java
  }

  /** The nodes that receive the operations. */
  enum Target {
    any, leader
  }

  /** The store whose API is used. */
  enum Api {
    flotilla, etcd
  }

  /** Less than the number of ports that a machine has for connections to one address. */
  private static final int MAX_CONNECTIONS = 20_000;
  private static final int MAX_RATE = 10_000_000;
  private static final int MAX_KEYS = 1_000_000_000;
  private static final int MAX_OBJECT_BYTES = 256 << 20;

  @Spec
  private CommandSpec spec;

  @Mixin
  private NodeOptions cluster;

  @Option(names = "--client", defaultValue = "http", description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
  private ClientKind client;

  @Option(names = "--target", defaultValue = "any",
      description = "with --client http: use all nodes, or only the store's leader: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
  private Target target;

  @Option(names = "--api", defaultValue = "flotilla",
      description = "with --client http: ${COMPLETION-CANDIDATES} (its JSON gateway, for comparison) (default: ${DEFAULT-VALUE})")
  private Api api;

  @Option(names = "--registers", description = "put and get registers instead of keys. They stay in the cluster")
  private boolean registers;

  @Option(names = "--s3", description = "put and get objects of --value-size bytes, in the file store or any other S3 server")
  private boolean s3;

  @Option(names = "--bucket", defaultValue = "flotilla-bench", paramLabel = "NAME",
      description = "with --s3: the bucket, which is created if it is missing (default: ${DEFAULT-VALUE})")
  private String bucket;

  @Option(names = "--server-pids", split = ",", paramLabel = "PID",
      description = "with --json: also print the CPU time that these processes use per operation")
  private List<Long> serverPids = List.of();

  @Option(names = "--connections", split = ",", defaultValue = "64", paramLabel = "N",
      description = "number of concurrent operations, over HTTP each on its own connection; a list gives one measurement for each "
          + "(default: ${DEFAULT-VALUE})")
  private List<Integer> connections;

  @Option(names = "--rate", defaultValue = "0", paramLabel = "PER_SECOND", description = "operations per second in an open loop; 0: closed loop")
  private double rate;

  @Option(names = "--read-share", split = ",", defaultValue = "0", paramLabel = "SHARE",
      description = "from 0 (only writes) to 1 (only reads); a list gives one measurement for each (default: ${DEFAULT-VALUE})")
  private List<Double> readShares;

  @Option(names = "--write", defaultValue = "put", paramLabel = "OPERATION",
      description = "put: replace a value; add: add 1 to a counter (default: ${DEFAULT-VALUE})")
  private WriteKind write;

  @Option(names = "--keys", defaultValue = "1000", description = "number of keys, used in turn (default: ${DEFAULT-VALUE})")
  private int keys;

  @Option(names = "--value-size", defaultValue = "256", description = "size of each value in bytes (default: ${DEFAULT-VALUE})")
  private int valueSizeBytes;

  @Option(names = "--prime", defaultValue = "0s", converter = DurationOption.class,
      description = "load before the first measurement: 3/4 of the time writes, 1/4 reads, 64 at once (default: ${DEFAULT-VALUE})")
  private Duration prime;

  @Option(names = "--warmup", defaultValue = "3s", converter = DurationOption.class,
      description = "unmeasured load before each measurement (default: ${DEFAULT-VALUE})")
  private Duration warmup;

  @Option(names = "--duration", defaultValue = "8s", converter = DurationOption.class,
      description = "duration of each measurement (default: ${DEFAULT-VALUE})")
  private Duration duration;

  @Option(names = "--timeout", defaultValue = "10s", converter = DurationOption.class,
      description = "time without a response after which an operation counts as failed (default: ${DEFAULT-VALUE})")
  private Duration timeout;

  @Option(names = "--json", description = "print one JSON object for each measurement instead of a table")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    validate();
    try {
      return Interruption.reaching(this::run);
    } catch (InterruptedException e) {
      spec.commandLine().getErr().println("Interrupted. The last measurement contains the operations up to now.");
      throw e;
    }
  }

  private int run() throws IOException, InterruptedException {
    if (s3) {
      return measure(s3Engine());
    }
    List<URI> nodes = cluster.urls();
    return switch (client) {
      case http -> measure(httpEngine(nodes));
      case java -> measureWithJavaClient(nodes);
    };
  }

  private int measureWithJavaClient(List<URI> nodes) throws IOException, InterruptedException {
    try (KvClient connected = KvClients.connect(Cluster.addresses(nodes), cluster.clientConfig())) {
      return measure(new JavaClientEngine(connected, write));
    }
  }

  private void validate() {
    connections.forEach(count ->
        require(count >= 1 && count <= MAX_CONNECTIONS, "--connections = %d: must be from 1 to %d", count, MAX_CONNECTIONS));
    readShares.forEach(share -> require(share >= 0 && share <= 1, "--read-share = %s: must be from 0 to 1", share));
    require(rate >= 0 && rate <= MAX_RATE, "--rate = %s: must be from 0 to %d", rate, MAX_RATE);
    require(keys >= 1 && keys <= MAX_KEYS, "--keys = %d: must be from 1 to %d", keys, MAX_KEYS);
    require(duration.isPositive(), "--duration = %d ms: must be positive", duration.toMillis());
    require(timeout.isPositive(), "--timeout = %d ms: must be positive", timeout.toMillis());
    require(valueSizeBytes >= 0, "--value-size = %d: must not be negative", valueSizeBytes);
    require(client == ClientKind.http || api == Api.flotilla, "--api etcd needs --client http");
    require(write == WriteKind.put || api == Api.flotilla, "--write add needs --api flotilla");
    require(!s3 || valueSizeBytes <= MAX_OBJECT_BYTES, "--value-size = %d: must be at most %d", valueSizeBytes, MAX_OBJECT_BYTES);
    for (String option : List.of("--client", "--target", "--api", "--write")) {
      require(!s3 || !isGiven(option), "--s3 cannot be combined with %s", option);
    }
    for (String option : List.of("--client", "--api", "--write", "--s3")) {
      require(!registers || !isGiven(option), "--registers cannot be combined with %s", option);
    }
    require(bucket.matches("[a-z0-9.-]{3,63}"), "--bucket = %s: must have 3 to 63 lowercase letters, digits, dots and hyphens", bucket);
    require(json || serverPids.isEmpty(), "--server-pids needs --json");
    serverPids.forEach(pid -> require(ProcessHandle.of(pid).isPresent(), "--server-pids = %d: must be a running process", pid));
  }

  private boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  private void require(boolean holds, String rule, Object... values) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), rule.formatted(values));
    }
  }

  private LoadEngine httpEngine(List<URI> nodes) throws IOException, InterruptedException {
    List<URI> used = target == Target.any ? nodes : List.of(Cluster.leader(nodes, "g1"));
    Values values = new Values(valueSizeBytes);
    Namespace namespace = registers ? Namespace.REGISTERS : Namespace.KEYS;
    Dialect dialect = switch (api) {
      case flotilla -> write == WriteKind.add ? new Dialect.Counters() : new Dialect.Flotilla(namespace, values, valueSizeBytes);
      case etcd -> new Dialect.Etcd(values);
    };
    return engineFor(used, dialect);
  }

  private LoadEngine s3Engine() throws IOException, InterruptedException {
    S3Target store = cluster.s3();
    S3Dialect dialect = new S3Dialect(store, bucket, valueSizeBytes);
    dialect.createBucket(timeout);
    return engineFor(store.endpoints(), dialect);
  }

  private static LoadEngine engineFor(List<URI> urls, Dialect dialect) {
    return new HttpEngine(urls.stream().map(url -> new InetSocketAddress(url.getHost(), url.getPort())).toList(), dialect);
  }

  private int measure(LoadEngine engine) throws InterruptedException {
    Meter meter = new Meter(serverPids.stream().flatMap(pid -> ProcessHandle.of(pid).stream()).toList());
    Progress progress = new Progress(!json);
    Report report = new Report(spec.commandLine().getOut(), json, clientName(), write);
    prepare(engine, meter, progress);
    boolean allSucceeded = true;
    for (double readShare : readShares) {
      for (int outstanding : connections) {
        Workload workload = workload(outstanding, readShare);
        Meter.Interval measured = s3 && rate == 0 ? measureWholeOperations(engine, workload, meter, progress, report)
            : measure(engine, workload, meter, progress, report);
        allSucceeded &= measured.all().getTotalCount() > 0;
      }
    }
    return allSucceeded ? 0 : 1;
  }

  private String clientName() {
    if (s3) {
      return "s3";
    }
    return api == Api.etcd ? "etcd-http" : client.name();
  }

  private Workload workload(int outstanding, double readShare) {
    return new Workload(outstanding, readShare, keys, valueSizeBytes, timeout);
  }

  /**
   * Writes before it reads, because reads must find the keys. It primes with both kinds of operations, because the JVM optimizes only code that
   * has run.
   */
  private void prepare(LoadEngine engine, Meter meter, Progress progress) throws InterruptedException {
    int atOnce = s3 ? Collections.max(connections) : 64; // 64 large objects at once could time out.
    if (readShares.stream().anyMatch(share -> share > 0)) {
      engine.start(workload(atOnce, 0), new Pace.Times(keys), meter).awaitEnd();
    }
    if (prime.isPositive()) {
      pass(engine, workload(atOnce, 0), meter, progress, "priming with writes", prime.multipliedBy(3).dividedBy(4));
      pass(engine, workload(atOnce, 1), meter, progress, "priming with reads", prime.dividedBy(4));
    }
  }

  private static void pass(LoadEngine engine, Workload workload, Meter meter, Progress progress, String what, Duration time)
      throws InterruptedException {
    LoadEngine.Run run = engine.start(workload, new Pace.ClosedLoop(), meter);
    progress.pass(what, time, meter);
    run.stop();
  }

  /**
   * Begins and ends with no operation in progress. A large object takes seconds, so the rate would otherwise depend on where the
   * measurement cuts the operations.
   */
  private Meter.Interval measureWholeOperations(LoadEngine engine, Workload workload, Meter meter, Progress progress, Report report)
      throws InterruptedException {
    if (warmup.isPositive()) {
      pass(engine, workload, meter, progress, "warming up", warmup);
    }
    meter.turn();
    Meter.Interval measured;
    try {
      pass(engine, workload, meter, progress, "measuring", duration);
    } finally {
      measured = meter.turn();
      report.print(workload, rate, measured);
    }
    return measured;
  }

  /** Makes one measurement and prints it, even if it is interrupted. */
  private Meter.Interval measure(LoadEngine engine, Workload workload, Meter meter, Progress progress, Report report)
      throws InterruptedException {
    Pace pace = rate > 0 ? new Pace.OpenLoop(rate, System.nanoTime()) : new Pace.ClosedLoop();
    LoadEngine.Run run = engine.start(workload, pace, meter);
    progress.pass("warming up", warmup, meter);
    meter.turn();
    Meter.Interval measured;
    try {
      progress.pass("measuring", duration, meter);
    } finally {
      measured = meter.turn();
      report.print(workload, rate, measured);
    }
    run.stop();
    return measured;
  }
}
