package io.flotilla.scenarios.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.kv.register.Registers;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.register.RegisterCalls;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Clients that compete for two registers: one for the REST API of each node, and one that uses Java. They also write
 * registers only once, because on a shared register the next write would hide a lost one.
 */
public final class RegisterTraffic implements AutoCloseable {
  private static final String JAVA = "java";
  private static final int SHARED_REGISTERS = 2;
  private static final int PROGRESS = 30;
  /** Without these pauses, nodes that start would not get enough processor time on a small machine. */
  private static final Duration THINK = Duration.ofMillis(30);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(500);

  private interface Sender {
    Outcome send(String name, Call call) throws InterruptedException;
  }

  private final String prefix;
  private final Queue<Operation> history = new ConcurrentLinkedQueue<>();
  private final Map<String, Competitor> clients = new LinkedHashMap<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<Void>> runs;
  private volatile boolean isEnding;

  /** Starts the clients. No other test may use registers with this prefix. */
  public RegisterTraffic(String prefix, LocalCluster cluster, Registers registers) {
    this.prefix = prefix;
    KvHttp http = new KvHttp("/v1/registers/");
    for (String node : cluster.aliveIds()) {
      URI url = cluster.url(node);
      clients.put(node, new Competitor(clients.size(), (name, call) -> http.call(url, name, call, Map.of())));
    }
    clients.put(JAVA, new Competitor(clients.size(), (name, call) -> send(registers, name, call)));
    runs = clients.values().stream().map(threads::submit).toList();
  }

  /** Waits for new answers to the Java client, and to the client of each of these nodes. */
  public void awaitProgress(List<String> nodes) {
    Map<String, Integer> targets = Stream.concat(nodes.stream(), Stream.of(JAVA))
        .collect(Collectors.toMap(id -> id, id -> clients.get(id).answers.get() + PROGRESS));
    targets.forEach((id, target) -> Await.until("more answers to the client " + id,
        () -> clients.get(id).answers.get() >= target || runs.stream().anyMatch(Future::isDone)));
  }

  /** Stops the clients, reads each register once more, and checks all calls. */
  public void verify() throws InterruptedException, ExecutionException {
    close();
    for (Future<Void> run : runs) {
      run.get();
    }
    for (String name : history.stream().map(Operation::key).distinct().toList()) {
      Await.until("a last read of " + name, () -> clients.get(JAVA).record(name, new Call.Get()) instanceof Outcome.Answered);
    }
    assertThat(history).map(Operation::outcome).contains(new Outcome.Deleted(true))
        .hasAtLeastOneElementOfType(Outcome.VersionDiffers.class);
    Histories.assertLinearizable(history);
  }

  @Override
  public void close() {
    isEnding = true;
    threads.close();
  }

  private static Outcome send(Registers registers, String name, Call call) {
    CompletionStage<RegisterReply> reply = switch (call) {
      case Call.Get _ -> registers.get(name);
      case Call.Put put -> registers.put(name, put.value().getBytes(StandardCharsets.UTF_8));
      case Call.Cas cas -> registers.putIfVersion(name, cas.value().getBytes(StandardCharsets.UTF_8), cas.version());
      case Call.Delete _ -> registers.delete(name);
      case Call.Append _ -> throw new IllegalArgumentException("a register has no append");
    };
    return RegisterCalls.outcome(reply.toCompletableFuture().join());
  }

  /** Makes one call after another, and never repeats one. */
  private final class Competitor implements Callable<Void> {
    private final int number;
    private final Sender sender;
    private final Random random;
    private final AtomicInteger answers = new AtomicInteger();

    Competitor(int number, Sender sender) {
      this.number = number;
      this.sender = sender;
      this.random = new Random(number);
    }

    @Override
    public Void call() throws InterruptedException {
      for (int step = 0; !isEnding; step++) {
        boolean isAnswered = callWith(number + "." + step) instanceof Outcome.Answered;
        answers.addAndGet(isAnswered ? 1 : 0);
        Await.pass(isAnswered ? THINK : PAUSE_AFTER_FAILURE);
      }
      return null;
    }

    /** No two writes have the same value, so a read shows which of them it saw. */
    private Outcome callWith(String value) throws InterruptedException {
      String shared = prefix + "/shared-" + random.nextInt(SHARED_REGISTERS);
      return switch (random.nextInt(10)) {
        case 0 -> record(prefix + "/once-" + value, new Call.Put(value));
        case 1, 2 -> record(shared, new Call.Put(value));
        case 3, 4 -> record(shared, new Call.Cas(random.nextInt(3), value));
        case 5, 6 -> record(shared, new Call.Delete());
        default -> record(shared, new Call.Get());
      };
    }

    private Outcome record(String name, Call call) throws InterruptedException {
      long invoked = System.nanoTime();
      Outcome outcome = sender.send(name, call);
      history.add(new Operation(number, name, call, outcome, invoked, System.nanoTime()));
      return outcome;
    }
  }
}
