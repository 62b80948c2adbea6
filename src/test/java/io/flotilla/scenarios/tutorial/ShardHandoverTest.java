package io.flotilla.scenarios.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.kv.KvResult;
import org.junit.jupiter.api.Test;

/** Lesson 5: a shard moves from one Raft group to another, with its keys and its clients' sessions. */
class ShardHandoverTest extends Lesson {
  @Test
  void aShardMovesWithItsKeysAndSessions() {
    Store g1 = Store.start(testKit, "g1");
    Store g2 = Store.start(testKit, "g2");
    Shards shards = new Shards(testKit, g1, g2);
    g1.append(0, "apple", "red");
    KvResult reply = g1.append(1, "pear", "green");

    // The registry only records the move. The ShardMover then copies, freezes, commits, activates and releases the keys.
    shards.execute(new RegistryCommand.SplitShard("s1", "m"));
    shards.execute(new RegistryCommand.MoveShard(shards.shardOf("pear").id(), "g2", false));
    eventually(() -> assertThat(shards.shardOf("pear").move()).isEmpty());
    assertThat(shards.shardOf("pear").group()).isEqualTo("g2");

    // The former group keeps its other shard, and redirects a client whose shard map is outdated.
    assertThat(g1.valueOf("apple")).isEqualTo("red");
    assertThat(g1.get("pear")).isEqualTo(new KvResult.Elsewhere("g2"));

    // The copy is in the new group's log, so it survives that group's leader.
    g2.group().crash(g2.group().leader());
    assertThat(g2.valueOf("pear")).isEqualTo("green");

    // The session has moved too. Otherwise this retry would append again.
    assertThat(g2.append(1, "pear", "green")).isEqualTo(reply);
    assertThat(g2.valueOf("pear")).isEqualTo("green");
  }
}
