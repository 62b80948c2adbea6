package io.flotilla.cluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.RegistryReply.Accepted;
import io.flotilla.cluster.registry.RegistryReply.Reason;
import io.flotilla.cluster.registry.RegistryReply.Refused;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.raft.machine.RecordStateMachine.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardCommandsTest {
  private Registry registry = RegistryFixture.after(RegistryFixture.threeNodes(),
      new RegistryCommand.AddGroup("g2", new TreeSet<>(List.of("n1")), "request", false));

  @Test
  void aSplitShardStaysInItsGroup() {
    accept(new RegistryCommand.SplitShard("s1", "m"));
    assertThat(groupOf("a")).isEqualTo("g1");
    assertThat(shardOf("m")).isNotEqualTo(shardOf("lz"));
    accept(new RegistryCommand.SplitShard("s1", "m"));
    assertThat(registry.shards().shards()).as("a retry changes nothing").hasSize(2);
    accept(new RegistryCommand.MergeShards("s1", shardOf("m").id()));
    assertThat(registry.shards()).isEqualTo(ShardMap.FIRST);
  }

  @Test
  void shardsHaveDifferentIdsEvenIfTheFirstCommandIsASplit() {
    registry = Registry.EMPTY;
    accept(new RegistryCommand.SplitShard("s1", "m"));
    assertThat(shardOf("m").id()).isNotEqualTo("s1");
  }

  @Test
  void aMovedShardBelongsToItsNewGroupOnceTheMoveIsCommitted() {
    long number = move();
    assertThat(groupOf("a")).isEqualTo("g1");
    accept(new RegistryCommand.ShardHandedOver(number));
    assertThat(groupOf("a")).isEqualTo("g2");
    refuse(new RegistryCommand.CancelMove(number, "no room"), Reason.CONFLICT);
    accept(new RegistryCommand.MoveEnded(number, 7, Duration.ZERO));
    assertThat(shardOf("a").move()).isEmpty();
    assertThat(registry.history().endedMoves()).containsEntry(number, new EndedMove("s1", "g1", "g2", true, "", 7, Duration.ZERO));
    assertThat(shardOf("a").pinned()).isTrue();
    refuse(new RegistryCommand.CancelMove(number, "too late"), Reason.CONFLICT);
  }

  @Test
  void aCancelledMoveCannotBeCommitted() {
    long number = move();
    accept(new RegistryCommand.CancelMove(number, "no room"));
    refuse(new RegistryCommand.ShardHandedOver(number), Reason.CONFLICT);
    assertThat(groupOf("a")).isEqualTo("g1");
  }

  @Test
  void aMovingShardCannotBeChangedOtherwise() {
    accept(new RegistryCommand.SplitShard("s1", "m"));
    String second = shardOf("m").id();
    move();
    refuse(new RegistryCommand.MoveShard("s1", "g3", true), Reason.NOT_FOUND);
    refuse(new RegistryCommand.SplitShard("s1", "b"), Reason.CONFLICT);
    refuse(new RegistryCommand.MergeShards("s1", second), Reason.CONFLICT);
  }

  @Test
  void aGroupWithShardsOnlyBeginsToLeave() {
    accept(new RegistryCommand.RemoveGroup("g1"));

    assertThat(registry.groups().get("g1").leaving()).isTrue();
    refuse(new RegistryCommand.MoveShard("s1", "g1", true), Reason.CONFLICT);
    refuse(new RegistryCommand.RemoveGroup("g2"), Reason.CONFLICT);
  }

  @Test
  void anOperatorPinsAShardThatThePlannerIsAlreadyMoving() {
    accept(new RegistryCommand.MoveShard("s1", "g2", false));

    accept(new RegistryCommand.ShardHandedOver(move()));

    assertThat(shardOf("a").pinned()).isTrue();
  }

  @Test
  void onlyNeighboursAreMerged() {
    accept(new RegistryCommand.SplitShard("s1", "m"));
    accept(new RegistryCommand.SplitShard("s1", "f"));

    refuse(new RegistryCommand.MergeShards("s1", shardOf("m").id()), Reason.CONFLICT);
  }

  @Test
  void longSplitPointsCannotMakeTheRegistryTooLargeForAMessage() {
    for (int i = 999; i > 400; i--) {
      apply(new RegistryCommand.SplitShard("s1", i + "x".repeat(4_000)));
    }

    refuse(new RegistryCommand.SplitShard("s1", "1"), Reason.CONFLICT);
    assertThat(Registry.CODEC.encode(registry).length).isLessThan(1 << 20);
  }

  @Test
  void theLastHundredMapsAreKept() {
    List<Registry> earlier = new ArrayList<>();
    for (int i = 0; i < 101; i++) {
      earlier.add(registry);
      accept(i % 3 == 2 ? new RegistryCommand.MergeShards("s1", registry.shards().shards().get(1).id())
          : new RegistryCommand.SplitShard("s1", Integer.toString(999 - i)));
    }

    assertThat(registry.shardsAt(earlier.removeFirst().number())).isEmpty();
    earlier.forEach(then -> assertThat(registry.shardsAt(then.number())).contains(then.shards()));
  }

  @ParameterizedTest(name = "split at {0}: {1}")
  @CsvSource({"'', INVALID", "a{b}c, INVALID", "a{b}, ''", "a{b, ''", "{b}, ''"})
  void keysWithTheSameTagStayTogether(String at, String refusal) {
    RegistryReply reply = apply(new RegistryCommand.SplitShard("s1", at));
    assertThat(reply instanceof Refused(var reason, _) ? reason.name() : "").isEqualTo(refusal);
  }

  @Test
  void unknownShardsAndGroupsAreRefused() {
    refuse(new RegistryCommand.MoveShard("s7", "g2", true), Reason.NOT_FOUND);
    refuse(new RegistryCommand.MoveShard("s1", "meta", true), Reason.INVALID);
    refuse(new RegistryCommand.CancelMove(3, ""), Reason.NOT_FOUND);
  }

  private long move() {
    accept(new RegistryCommand.MoveShard("s1", "g2", true));
    return shardOf("a").move().orElseThrow().number();
  }

  private Shard shardOf(String key) {
    return registry.shards().shardOf(key.getBytes(StandardCharsets.UTF_8));
  }

  private String groupOf(String key) {
    return shardOf(key).group();
  }

  private void accept(RegistryCommand command) {
    assertThat(apply(command)).isInstanceOf(Accepted.class);
  }

  private void refuse(RegistryCommand command, Reason expected) {
    assertThat(apply(command)).isInstanceOfSatisfying(Refused.class, refused -> assertThat(refused.reason()).isEqualTo(expected));
  }

  private RegistryReply apply(RegistryCommand command) {
    Outcome<Registry, RegistryReply> outcome = registry.apply(command);
    registry = outcome.next();
    return outcome.reply();
  }
}
