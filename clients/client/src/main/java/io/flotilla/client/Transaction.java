package io.flotilla.client;

import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.internal.Transport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One run of a transaction's function. Reads block, and see the transaction's own writes. Writes are only collected. Each
 * write, and each key or page that is read, counts towards the limit of 1,000. Not thread-safe.
 */
public final class Transaction {
  private static final Pattern NUMBER = Pattern.compile("[ \t\r\n]*([+-]?[0-9]+)[ \t\r\n]*");
  /** The most that a batch over several groups may read. */
  private static final int MAX_SNAPSHOT_BYTES = 1 << 20;

  private final Transport transport;
  /** Keys that one batch has read for this run, so they fit together. */
  private final Map<String, Optional<Entry>> snapshot;
  private final Map<String, Optional<byte[]>> read = new HashMap<>();
  private final List<Check> unchanged = new ArrayList<>();
  private final List<Check> required = new ArrayList<>();
  private final List<Operation> writes = new ArrayList<>();
  private Optional<FlotillaException> failedRead = Optional.empty();
  private Optional<NotAppliedException> refusal = Optional.empty();
  private boolean hasEnded;

  Transaction(Transport transport, Map<String, Optional<Entry>> snapshot) {
    this.transport = transport;
    this.snapshot = snapshot;
  }

  /** The value of the key. A second read of the same key needs no request. */
  public Optional<byte[]> get(String key) {
    return getAll(List.of(key)).getFirst();
  }

  /** The value of the key as UTF-8 text. */
  public Optional<String> getText(String key) {
    return get(key).map(value -> new String(value, StandardCharsets.UTF_8));
  }

  /** The values of the keys, in the same order. They are read at the same time, so this is about as fast as one get. */
  public List<Optional<byte[]>> getAll(List<String> keys) {
    checkRunning();
    Map<String, CompletableFuture<Optional<Entry>>> calls = new LinkedHashMap<>();
    keys.stream().filter(key -> !read.containsKey(key)).distinct().forEach(key -> calls.put(key, startRead(key)));
    calls.forEach((key, call) -> {
      Optional<Entry> entry = awaitRead(call);
      unchanged.add(entry.map(found -> Check.revision(key, found.revision())).orElseGet(() -> Check.absent(key)));
      read.put(key, entry.map(Entry::value));
    });
    return keys.stream().map(key -> withOwnWrites(key, read.get(key)).map(byte[]::clone)).toList();
  }

  private CompletableFuture<Optional<Entry>> startRead(String key) {
    return snapshot.containsKey(key) ? CompletableFuture.completedFuture(snapshot.get(key))
        : transport.send(Operation.get(key).request(Result::entry));
  }

  /** All keys with this prefix, in order. The transaction also conflicts with a key that another client inserts there. */
  public SortedMap<String, byte[]> scan(String prefix) {
    checkRunning();
    SortedMap<String, byte[]> found = new TreeMap<>(Keys.ORDER);
    for (Page page : awaitRead(Pages.readAll(transport, Scan.prefix(prefix).checkable()))) {
      unchanged.add(page.coverage().unchanged());
      page.entries().forEach(entry -> found.put(entry.key(), entry.value()));
    }
    writes.stream().map(write -> write.key).filter(key -> key.startsWith(prefix)).distinct().forEach(key ->
        found.compute(key, (same, stored) -> withOwnWrites(key, Optional.ofNullable(stored)).map(byte[]::clone).orElse(null)));
    return found;
  }

  /** Remembers a failure, because the function may catch it and continue. */
  private <T> T awaitRead(CompletableFuture<T> call) {
    try {
      return Futures.await(call);
    } catch (FlotillaException e) {
      failedRead = Optional.of(e);
      throw e;
    }
  }

  private Optional<byte[]> withOwnWrites(String key, Optional<byte[]> stored) {
    Optional<byte[]> value = stored;
    for (Operation write : writes.stream().filter(candidate -> candidate.key.equals(key)).toList()) {
      byte[] before = value.orElse(new byte[0]);
      value = switch (write.kind) {
        case PUT -> Optional.of(write.value);
        case APPEND -> Optional.of(ByteBuffer.allocate(before.length + write.value.length).put(before).put(write.value).array());
        case ADD -> Optional.of(Long.toString(sumOf(write, value)).getBytes(StandardCharsets.US_ASCII));
        case DELETE -> Optional.empty();
        case GET -> value;
      };
    }
    return value;
  }

  /** If there is no sum to read, the store would refuse the commit too. */
  private long sumOf(Operation add, Optional<byte[]> value) {
    Matcher number = NUMBER.matcher(value.map(bytes -> new String(bytes, StandardCharsets.US_ASCII)).orElse("0"));
    long sum;
    try {
      sum = Math.addExact(Long.parseLong(number.matches() ? number.group(1) : ""), add.number("by", 0));
    } catch (NumberFormatException | ArithmeticException e) {
      throw ending(Reason.CONFLICT, add + ": the value is not a whole number, or the sum overflows");
    }
    if (sum < add.number("min", Long.MIN_VALUE) || sum > add.number("max", Long.MAX_VALUE)) {
      throw ending(Reason.REFUSED, add + ": the sum " + sum + " would pass its bound");
    }
    return sum;
  }

  /** Sets the value, and makes the key permanent. */
  public void put(String key, byte[] value) {
    write(Operation.put(key, value));
  }

  /** Sets the value to this text in UTF-8, and makes the key permanent. */
  public void put(String key, String text) {
    write(Operation.put(key, text));
  }

  /** Appends to the value. An absent key counts as empty. */
  public void append(String key, byte[] suffix) {
    write(Operation.append(key, suffix));
  }

  /** Adds to the number in a key without reading it, so other writes of the key are no conflict. */
  public void add(String key, long by) {
    write(Operation.add(key, by));
  }

  /** Deletes the key, if it exists. */
  public void delete(String key) {
    write(Operation.delete(key));
  }

  /** Adds any write, such as a put with a lease, or an add with a bound. If its condition fails, the transaction fails. */
  public void write(Operation write) {
    checkRunning();
    if (!write.isWrite()) {
      throw new IllegalArgumentException(write + ": must be a write; use get to read");
    }
    writes.add(write);
  }

  /** The transaction fails with a {@link ConditionFailedException} unless the lock is still held when it commits. */
  public void require(Lock lock) {
    require(lock.check());
  }

  /** The transaction fails with a {@link ConditionFailedException} unless the check holds when it commits. */
  public void require(Check check) {
    checkRunning();
    required.add(check);
  }

  /**
   * Ends the transaction without writing. It then fails with {@link Reason#REFUSED} and this message. This method never
   * returns; its type lets a function say {@code return tx.refuse("…")}.
   */
  @SuppressWarnings({"TypeParameterUnusedInFormals", "DoNotCallSuggester"})
  public <T> T refuse(String message) {
    throw ending(Reason.REFUSED, message);
  }

  private NotAppliedException ending(Reason reason, String message) {
    refusal = Optional.of(new NotAppliedException(reason, message));
    return refusal.get();
  }

  /** Otherwise a write after the commit would be lost silently. */
  private void checkRunning() {
    if (hasEnded) {
      throw new IllegalStateException("the transaction's function has already returned");
    }
  }

  /** Ends the run. Throws the failure of a read, if there was one. */
  void end() {
    hasEnded = true;
    if (failedRead.isPresent()) {
      throw failedRead.get();
    }
  }

  Optional<NotAppliedException> refusal() {
    return refusal;
  }

  /** Whether the check with this index in {@link #batch} stands for a read. */
  boolean isRead(int check) {
    return check < unchanged.size();
  }

  /** The keys that this run has read, if it has done nothing else, and their values fit into a batch. Otherwise none. */
  List<String> keysForSnapshot() {
    boolean isReader = writes.isEmpty() && required.isEmpty() && !hasScanned();
    long bytes = read.values().stream().flatMap(Optional::stream).mapToLong(value -> value.length).sum();
    return isReader && bytes <= MAX_SNAPSHOT_BYTES ? List.copyOf(read.keySet()) : List.of();
  }

  private boolean hasScanned() {
    return unchanged.size() > read.size();
  }

  /** Empty if there is nothing to commit: a single linearizable read, or the snapshot, was true at its own moment. */
  Optional<Batch> batch(boolean commits) {
    if (commits && !(writes.isEmpty() && required.isEmpty())) {
      return Optional.of(Batch.when(Stream.concat(unchanged.stream(), required.stream()).toList()).then(writes));
    }
    boolean isOneRead = unchanged.size() <= 1 || (!hasScanned() && snapshot.keySet().containsAll(read.keySet()));
    return isOneRead ? Optional.empty() : Optional.of(Batch.when(unchanged));
  }
}
