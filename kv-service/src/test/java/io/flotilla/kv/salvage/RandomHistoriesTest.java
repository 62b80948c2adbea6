package io.flotilla.kv.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.KvRequest;
import io.flotilla.raft.machine.LevelProtocol;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Writes, transactions and moves in a random order, salvaged at random moments. Each write appends its own mark. */
class RandomHistoriesTest {
  private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f");
  private static final int STEPS = 400;

  private record Write(String mark, List<String> keys, Optional<UUID> transaction, BooleanSupplier isAcknowledged) {}

  private final Groups groups = new Groups();
  private final List<Write> writes = new ArrayList<>();
  private final List<SteppedMove> moves = new ArrayList<>();
  private final List<SteppedTransaction> transactions = new ArrayList<>();
  private Random random;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("salvage.seeds", 20));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void whatIsCalledCurrentHasEveryAcknowledgedWrite(long seed) throws IOException {
    random = new Random(seed);
    groups.split("c");
    groups.split("e");
    for (int step = 0; step < STEPS; step++) {
      step();
      if (random.nextInt(20) == 0) {
        checkAllLogs();
        checkSomeLogs();
      }
    }
  }

  private void step() {
    moves.removeIf(move -> move.next() == SteppedMove.Step.ENDED);
    transactions.removeIf(SteppedTransaction::hasEnded);
    switch (random.nextInt(20)) {
      case 0, 1 -> write();
      case 2, 3 -> beginTransaction();
      case 4, 5 -> beginMove();
      case 6 -> disturb();
      case 7, 8, 9, 10, 11, 12 -> anyOf(moves).ifPresent(SteppedMove::advance);
      default -> anyOf(transactions).ifPresent(SteppedTransaction::advance);
    }
  }

  private void write() {
    String key = anyKey();
    boolean isAcknowledged = groups.write(Groups.append(key, nextMark()));
    writes.add(new Write(nextMark(), List.of(key), Optional.empty(), () -> isAcknowledged));
  }

  private void beginTransaction() {
    List<String> keys = Stream.generate(this::anyKey).distinct().limit(2L + random.nextInt(2)).toList();
    if (transactions.size() < 2) {
      SteppedTransaction transaction =
          new SteppedTransaction(groups,
              new KvRequest.Batch(keys.stream().map(key -> Groups.append(key, nextMark())).toList()));
      transactions.add(transaction);
      writes.add(new Write(nextMark(), keys, Optional.of(transaction.id()), transaction::isAcknowledged));
    }
  }

  private void beginMove() {
    String key = anyKey();
    String target = anyGroup();
    if (groups.shardOf(key).move().isEmpty() && !groups.shardOf(key).group().equals(target)) {
      moves.add(new SteppedMove(groups, key, target));
    }
  }

  private void disturb() {
    String group = anyGroup();
    switch (random.nextInt(6)) {
      case 0 -> anyOf(moves).ifPresent(SteppedMove::cancel);
      case 1 -> groups.split(anyKey());
      case 2 -> groups.group(group).apply(LevelProtocol.raise(2, Optional.empty()));
      case 3 -> anyOf(groups.all()).orElseThrow().takeSnapshot();
      default -> {
        if (!groups.registry().shards().uses(group)) {
          groups.replace(group);
        }
      }
    }
  }

  private void checkAllLogs() throws IOException {
    Salvage salvage = Groups.salvage(groups.all().stream().map(Journal::majority));
    Map<String, String> values = Groups.valuesOf(salvage);

    assertThat(salvage.sources()).extracting(Source::state).containsOnly(Source.State.CURRENT);
    assertThat(salvage.undecided()).isEmpty();
    for (Write write : writes) {
      long expected = write.isAcknowledged.getAsBoolean() ? 1 : 0;
      write.keys.forEach(key -> assertThat(countOf(write, values, key)).as("%s in %s", write.mark, key)
          .isEqualTo(expected));
    }
    for (Source source : salvage.sources()) {
      assertThat(Groups.keysOf(salvage, source)).allMatch(key -> key.revision() <= salvage.revision());
    }
  }

  /** Each group is whole, lost, or behind by any number of entries. */
  private void checkSomeLogs() throws IOException {
    Salvage salvage = Groups.salvage(groups.all().stream().flatMap(this::remainsOf));
    Map<String, String> values = Groups.valuesOf(salvage);
    List<UUID> listed = salvage.undecided().stream().map(Verdicts.Undecided::id).toList();

    for (Write write : writes) {
      boolean isAcknowledged = write.isAcknowledged.getAsBoolean();
      boolean isPromised = isAcknowledged && write.transaction.filter(listed::contains).isEmpty();
      for (String key : write.keys) {
        boolean isCurrent = Groups.sourceOf(salvage, key).state() == Source.State.CURRENT;
        assertThat(countOf(write, values, key)).as("%s in %s", write.mark, key)
            .isBetween(isPromised && isCurrent ? 1L : 0L, isAcknowledged ? 1L : 0L);
      }
    }
  }

  private Stream<Replica> remainsOf(Journal group) {
    return switch (random.nextInt(5)) {
      case 0 -> Stream.empty();
      case 1 -> Stream.of(group.minority(random.nextInt(group.length() + 1)));
      case 2 -> Stream.of(group.minority(Math.max(0, group.length() - random.nextInt(4))));
      default -> Stream.of(group.majority());
    };
  }

  private static long countOf(Write write, Map<String, String> values, String key) {
    return Pattern.compile(write.mark).matcher(values.getOrDefault(key, "")).results().count();
  }

  private String nextMark() {
    return "<" + writes.size() + ">";
  }

  private String anyKey() {
    return anyOf(KEYS).orElseThrow();
  }

  private String anyGroup() {
    return "g" + (1 + random.nextInt(3));
  }

  private <T> Optional<T> anyOf(List<T> all) {
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
  }
}
