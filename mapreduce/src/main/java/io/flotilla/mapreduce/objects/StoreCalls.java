package io.flotilla.mapreduce.objects;

import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.mapreduce.job.ObjectPlace;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Turns the file store's unchecked failures into {@link ObjectException}s. Otherwise they would count against a job's record. */
final class StoreCalls {
  /** Enough for an election, or for the start of this node's store. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Set<Refusal> LASTING = Set.of(Refusal.NO_SUCH_BUCKET, Refusal.TOO_LARGE, Refusal.FULL, Refusal.QUOTA_EXCEEDED,
      Refusal.BUCKET_STATE);

  private StoreCalls() {}

  static <T> T once(ObjectPlace place, Supplier<T> call) throws ObjectException {
    try {
      return call.get();
    } catch (StoreException e) {
      throw failure(place, e.getMessage(), LASTING.contains(e.refusal()));
    } catch (IllegalArgumentException e) {
      throw failure(place, e.getMessage(), true);
    } catch (CancellationException _) {
      throw failure(place, "the task or its node is stopping", false);
    }
  }

  /** Only for calls that do no harm if they are applied twice. */
  static <T> T patiently(ObjectPlace place, Supplier<T> call) throws ObjectException {
    long startNanos = System.nanoTime();
    while (true) {
      try {
        return once(place, call);
      } catch (ObjectException e) {
        if (e.isLasting() || Thread.currentThread().isInterrupted() || System.nanoTime() - startNanos > PATIENCE.toNanos()) {
          throw e;
        }
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  /** Empty after one of the expected refusals. */
  static <T> Optional<T> unless(Set<Refusal> expected, Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (StoreException e) {
      if (expected.contains(e.refusal())) {
        return Optional.empty();
      }
      throw e;
    }
  }

  static ObjectException failure(ObjectPlace place, String reason, boolean isLasting) {
    return new ObjectException("%s cannot be used: %s".formatted(place, reason), isLasting);
  }
}
