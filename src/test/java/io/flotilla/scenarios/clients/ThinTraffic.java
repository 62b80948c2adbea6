package io.flotilla.scenarios.clients;

import static io.flotilla.client.Operation.put;
import static io.flotilla.scenarios.clients.Texts.bytes;

import io.flotilla.client.ConditionFailedException;
import io.flotilla.client.Flotilla;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.OutcomeUnknownException;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/** Threads that share one thin client, and record their calls. A write that is applied twice leaves a gap in the versions. */
final class ThinTraffic implements AutoCloseable {
  private static final int THREADS = 4;
  private static final int PROGRESS = 10 * THREADS;
  private static final Duration THINK = Duration.ofMillis(40);
  /** The client sends a value of this size in its own request, and not in the pipeline. */
  private static final String LARGE = " ".repeat(17_000);

  private final Flotilla store;
  private final List<String> keys;
  private final Queue<Operation> history = new ConcurrentLinkedQueue<>();
  private final List<CompletableFuture<Void>> threads;
  private volatile boolean isEnding;

  ThinTraffic(Flotilla store, List<String> keys) {
    this.store = store;
    this.keys = keys;
    this.threads = IntStream.range(0, THREADS)
        .mapToObj(number -> CompletableFuture.runAsync(() -> run(number), Thread::startVirtualThread)).toList();
  }

  void awaitProgress() {
    long target = answers() + PROGRESS;
    Await.until("more answers", () -> answers() >= target || threads.stream().anyMatch(CompletableFuture::isDone));
  }

  private long answers() {
    return history.stream().filter(operation -> operation.outcome() instanceof Outcome.Answered).count();
  }

  /** Ends the threads, and reads each key once more. */
  List<Operation> finish() {
    close();
    keys.forEach(key -> Await.until("a last read", () -> note(THREADS, key, new Call.Get()) instanceof Outcome.Answered));
    return List.copyOf(history);
  }

  private void run(int number) {
    Random random = new Random(number);
    for (int i = 0; !isEnding; i++) {
      String value = number + "." + i;
      note(number, keys.get(random.nextInt(keys.size())), switch (random.nextInt(12)) {
        case 0 -> new Call.Delete();
        case 1 -> new Call.Cas(random.nextInt(3), value);
        case 2 -> new Call.Put(value + LARGE);
        case 3, 4 -> new Call.Put(value);
        case 5, 6, 7 -> new Call.Append("+" + value);
        default -> new Call.Get();
      });
      Await.pass(THINK);
    }
  }

  private Outcome note(int number, String key, Call call) {
    long invoked = System.nanoTime();
    Outcome outcome = outcomeOf(key, call);
    history.add(new Operation(number, key, call, outcome, invoked, System.nanoTime()));
    return outcome;
  }

  private Outcome outcomeOf(String key, Call call) {
    try {
      return switch (call) {
        case Call.Get _ -> store.get(key).<Outcome>map(entry -> new Outcome.Found(entry.text(), entry.version()))
            .orElseGet(Outcome.Absent::new);
        case Call.Put(var value) -> new Outcome.Written(store.put(key, value).version());
        case Call.Append(var suffix) -> new Outcome.Written(store.append(key, bytes(suffix)).version());
        case Call.Cas(long version, var value) -> new Outcome.Written(store.execute(put(key, value).ifVersion(version)).version());
        case Call.Delete _ -> new Outcome.Deleted(store.delete(key));
      };
    } catch (ConditionFailedException e) {
      return new Outcome.VersionDiffers(e.version());
    } catch (NotAppliedException _) {
      return new Outcome.NotApplied();
    } catch (OutcomeUnknownException _) {
      return new Outcome.Unknown();
    }
  }

  @Override
  public void close() {
    isEnding = true;
    threads.forEach(CompletableFuture::join);
  }
}
