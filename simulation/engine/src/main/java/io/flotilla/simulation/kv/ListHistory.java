package io.flotilla.simulation.kv;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.simulation.serializability.ListTransaction;
import io.flotilla.simulation.serializability.SerializabilityChecker;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Records batches of appends and gets for the {@link SerializabilityChecker}. A value is a list of words. Thread-safe. */
public final class ListHistory {
  private final List<ListTransaction> history = new ArrayList<>();
  private long moment;
  private long elements;

  /** An append of a new element. */
  public synchronized KvRequest.Append append(String key) {
    return new KvRequest.Append(Key.of(key), (++elements + " ").getBytes(StandardCharsets.UTF_8), KvRequest.Condition.ALWAYS);
  }

  /** One to four gets and appends. A third of the batches only read. */
  public KvRequest.Batch randomBatch(List<String> keys, RandomGenerator random) {
    boolean onlyReads = random.nextInt(3) == 0;
    return new KvRequest.Batch(random.ints(1 + random.nextInt(4), 0, keys.size()).mapToObj(keys::get).<KvRequest.Operation>map(
        key -> onlyReads || random.nextBoolean() ? new KvRequest.Get(Key.of(key), KvRequest.Consistency.LINEARIZABLE) : append(key)).toList());
  }

  /** Call this before the batch is sent, and pass its reply to the result. Until then its outcome is unknown. */
  public synchronized Consumer<KvReply> begin(KvRequest.Batch batch) {
    int index = history.size();
    history.add(new ListTransaction(stepsOf(batch, _ -> new KvReply.NotFound()), ListTransaction.Status.UNKNOWN, ++moment, 0));
    return reply -> end(index, batch, reply);
  }

  private synchronized void end(int index, KvRequest.Batch batch, KvReply reply) {
    ListTransaction begun = history.get(index);
    ListTransaction.Status status = switch (reply) {
      case KvReply.BatchApplied _, KvReply.Written _, KvReply.Found _, KvReply.NotFound _ -> ListTransaction.Status.COMMITTED;
      case KvReply.OutcomeUnknown _ -> ListTransaction.Status.UNKNOWN;
      case KvReply.Unavailable _, KvReply.CheckFailed _ -> ListTransaction.Status.ABORTED;
      case KvReply other -> throw new IllegalArgumentException("not a reply to this batch: " + other);
    };
    history.set(index, new ListTransaction(stepsOf(batch, i -> reply instanceof KvReply.BatchApplied all ? all.replies().get(i) : reply), status,
        begun.invoked(), ++moment));
  }

  private static List<ListTransaction.Step> stepsOf(KvRequest.Batch batch, IntFunction<KvReply> replies) {
    return IntStream.range(0, batch.operations().size()).<ListTransaction.Step>mapToObj(i -> {
      KvRequest.Operation operation = batch.operations().get(i);
      return operation instanceof KvRequest.Append append ? new ListTransaction.Append(append.key().toString(), wordsOf(append.suffix()).getFirst())
          : new ListTransaction.Read(operation.key().toString(), listOf(replies.apply(i)));
    }).toList();
  }

  /** Reads the keys for the last time, and returns a violation if there is one. */
  public synchronized Optional<String> check(List<String> keys, Function<String, KvReply> read) {
    return SerializabilityChecker.check(history, keys.stream().collect(Collectors.toMap(key -> key, key -> lastListOf(key, read.apply(key)))));
  }

  /** A failed read must not count as an empty list. Otherwise the checker would report lost writes. */
  private static List<String> lastListOf(String key, KvReply reply) {
    if (reply instanceof KvReply.Found || reply instanceof KvReply.NotFound) {
      return listOf(reply);
    }
    throw new IllegalStateException("the last read of %s has failed: %s".formatted(key, reply));
  }

  private static List<String> listOf(KvReply reply) {
    return reply instanceof KvReply.Found found ? wordsOf(found.value()) : List.of();
  }

  private static List<String> wordsOf(byte[] value) {
    return List.of(new String(value, StandardCharsets.UTF_8).strip().split(" ", -1));
  }
}
