package io.flotilla.kv.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.RestoreCommand;
import io.flotilla.kv.SavedKey;
import io.flotilla.raft.machine.LevelProtocol;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys from "m" on move from g1 to g2. There are so many that copying and deleting them takes several commands. */
class RangePlanTest {
  private static final int KEYS = 5_100;
  private static final Story COMMITTED = new Story(false);
  private static final Story CANCELLED = new Story(true);

  /** The lengths of the logs during a move: "FREEZE" is after that step, and "COPY?" after its first command. */
  private static final class Story {
    private final Groups groups = new Groups();
    private final Map<String, Map<GroupId, Integer>> moments = new HashMap<>();

    Story(boolean isCancelled) {
      groups.split("m");
      IntStream.range(0, KEYS).forEach(i -> groups.write(Groups.append("m" + i, "x".repeat(40))));
      groups.group("g1").takeSnapshot();
      note("BEFORE");
      SteppedMove move = new SteppedMove(groups, "m", "g2");
      while (move.next() != SteppedMove.Step.ENDED) {
        if (isCancelled && move.next() == SteppedMove.Step.COMMIT) {
          move.cancel();
        }
        SteppedMove.Step step = move.next();
        move.advance();
        note(step + (move.next() == step ? "?" : ""));
      }
    }

    private void note(String moment) {
      moments.putIfAbsent(moment, groups.all().stream().collect(Collectors.toMap(group -> group.id, Journal::length)));
    }

    /** The group's replica as of the moment. It has no majority, and is lost if the moment is null. */
    Stream<Replica> at(Journal group, String moment) {
      return Stream.ofNullable(moment).map(known -> group.minority(moments.get(known).get(group.id)));
    }

    Salvage salvage(String g1, String g2, String meta) {
      return Groups.salvage(Stream.of(at(groups.group("g1"), g1), at(groups.group("g2"), g2), at(groups.meta, meta))
          .flatMap(one -> one));
    }
  }

  @ParameterizedTest(name = "g1 at {0}, g2 at {1}, meta at {2}")
  @CsvSource(textBlock = """
      BEFORE,    BEFORE,    BEFORE, MINORITY, g1,
      HAND_OVER, COPY?,     COPY,   MINORITY, g1,
      BEFORE,    COPY?,     ,       MINORITY, g1,
      FREEZE,    COPY,      COPY,   IN_MOVE,  g1, g2
      FREEZE,    COPY_REST, COPY,   IN_MOVE,  g1, g2
      FREEZE,    COPY_REST, COMMIT, IN_MOVE,  g2, g1
      FREEZE,    ACTIVATE,  BEFORE, MINORITY, g2,
      RELEASE?,  COPY_REST, BEFORE, IN_MOVE,  g2, g1
      HAND_OVER, COPY_REST, COPY,   IN_MOVE,  g2, g1
      # g1 still believes that it serves the keys.
      BEFORE,    ACTIVATE,  ,       MINORITY, g2,
      BEFORE,    ,          END,    OUTDATED, g1, g2
      FREEZE,    COPY?,     COMMIT, OUTDATED, g1, g2
      FREEZE,    ,          ,       IN_MOVE,  g1, g2
      RELEASE?,  ,          ,       PARTIAL,  g1, g2
      RELEASE,   COPY?,     END,    PARTIAL,  g2, g2
      ,          COPY?,     COPY,   PARTIAL,  g2, g1
      RELEASE,   ,          ,       MISSING,    , g2
      RELEASE,   BEFORE,    END,    MISSING,    , g2
      ,          BEFORE,    ,       MISSING,    ,
      """)
  void theKeysOfACommittedMove(String g1, String g2, String meta, Source.State state, String group, String other)
      throws IOException {
    expect(COMMITTED.salvage(g1, g2, meta), state, group, other);
  }

  @ParameterizedTest(name = "g1 at {0}, g2 at {1}, meta at {2}")
  @CsvSource(textBlock = """
      FREEZE, COPY_REST, CANCEL, IN_MOVE,  g1, g2
      RESUME, COPY_REST, ,       MINORITY, g1,
      FREEZE, DISCARD?,  ,       IN_MOVE,  g1, g2
      BEFORE, DISCARD,   END,    MINORITY, g1,
      ,       COPY_REST, CANCEL, OUTDATED, g2, g1
      ,       DISCARD?,  ,       PARTIAL,  g2, g1
      """)
  void theKeysOfACancelledMove(String g1, String g2, String meta, Source.State state, String group, String other)
      throws IOException {
    expect(CANCELLED.salvage(g1, g2, meta), state, group, other);
  }

  private static void expect(Salvage salvage, Source.State state, String group, String other) throws IOException {
    Source source = Groups.sourceOf(salvage, "m");
    assertThat(source.state()).isEqualTo(state);
    assertThat(source.group().map(GroupId::name)).isEqualTo(Optional.ofNullable(group));
    assertThat(source.other()).isEqualTo(Optional.ofNullable(other));
    boolean isWhole = state != Source.State.PARTIAL && state != Source.State.MISSING;
    assertThat(Groups.keysOf(salvage, source).size() == KEYS).as("has all keys").isEqualTo(isWhole);
  }

  @Test
  void aCompleteCopyWinsIfASnapshotHidesThatTheFormerGroupHasBegunToDelete() throws IOException {
    Groups groups = new Groups();
    IntStream.range(0, KEYS).forEach(i -> groups.write(Groups.append("m" + i, "x")));
    SteppedMove move = new SteppedMove(groups, "m", "g2");
    while (move.next() != SteppedMove.Step.RELEASE) {
      move.advance();
    }
    move.advance();
    groups.group("g1").takeSnapshot();
    Journal g2 = groups.group("g2");
    expect(Groups.salvage(Stream.of(groups.group("g1").majority(), g2.minority(g2.length() - 1))),
        Source.State.MINORITY, "g2", null);
  }

  @Test
  void anEarlierGroupWithTheSameNameIsOutdated() throws IOException {
    Groups groups = new Groups();
    groups.write(Groups.append("key", "old"));
    Replica earlier = groups.group("g1").minority(groups.group("g1").length());
    new SteppedMove(groups, "key", "g2").finish();
    groups.replace("g1");
    new SteppedMove(groups, "key", "g1").finish();
    groups.write(Groups.append("key", " and new"));

    assertThat(Groups.valuesOf(Groups.salvage(Stream.of(earlier, groups.group("g1").majority()))))
        .containsEntry("key", "old and new");
    Salvage without = Groups.salvage(Stream.of(earlier, groups.meta.majority()));
    assertThat(without.sources()).extracting(Source::state).containsExactly(Source.State.OUTDATED);
    assertThat(without.lostGroups()).containsExactly("g1", "g2", "g3");
  }

  @Test
  void aLeaseHasTheTimeThatWasLeftWhenItsRangeFroze() throws IOException {
    Groups groups = new Groups();
    groups.write(new KvRequest.Put(Key.of("key"), new byte[0], KvRequest.Condition.ALWAYS,
        new Lifetime.Ttl(Duration.ofSeconds(1))));
    SteppedMove move = new SteppedMove(groups, "key", "g2");
    while (move.next() != SteppedMove.Step.COMMIT) {
      move.advance();
    }
    for (Journal group : List.of(groups.group("g1"), groups.group("g2"))) {
      IntStream.range(0, 100).forEach(_ -> group.apply(new KvCommand.CheckDeadlines())); // Each entry takes a millisecond.
      Salvage salvage = Groups.salvage(Stream.of(group.majority()));
      assertThat(Groups.keysOf(salvage, Groups.sourceOf(salvage, "key")).getFirst().lease().orElseThrow().left())
          .hasMillis(998);
    }
  }

  @Test
  void aGroupHasOnlyAPartOfItsKeysUntilItsRestoreEnds() throws IOException {
    Journal g1 = new Groups().group("g1");
    SavedKey.Lease lease = new SavedKey.Lease(1, "", Duration.ofSeconds(5), Duration.ofSeconds(3));
    g1.apply(LevelProtocol.raise(2, Optional.empty()));
    g1.apply(new RestoreCommand.CloseForRestore(100, "checksum"));
    g1.apply(new RestoreCommand.LoadKeys(100,
        List.of(new SavedKey(Key.of("key"), new byte[0], 1, 70, 70, Optional.of(lease)))));

    Salvage closed = Groups.salvage(Stream.of(g1.majority()));
    assertThat(closed.sources()).extracting(Source::state).containsExactly(Source.State.PARTIAL);
    assertThat(closed.revision()).isEqualTo(100);
    assertThat(Groups.keysOf(closed, closed.sources().getFirst()).getFirst().lease().orElseThrow().left()).hasSeconds(3);

    g1.apply(new RestoreCommand.OpenAfterRestore(100));
    assertThat(Groups.salvage(Stream.of(g1.majority())).sources())
        .extracting(Source::state).containsExactly(Source.State.CURRENT);
  }

  @ParameterizedTest
  @CsvSource({"CURRENT, 11, false", "MINORITY, 10, false", "MINORITY, 11, true",
      "OUTDATED, 10, false", "OUTDATED, 11, true", "PARTIAL, 0, true", "MISSING, 0, true"})
  void aBackupReplacesOnlyWhatIsIncompleteOrOlder(Source.State state, long backupRevision, boolean replaces) {
    Source source = new Source(KeyRange.ALL, state, Optional.empty(), 10, Optional.empty());
    assertThat(source.isWorseThanBackup(backupRevision)).isEqualTo(replaces);
  }
}
