package io.flotilla.simulation.scenario.table;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.duty.Rounds;
import io.flotilla.kv.Change;
import io.flotilla.kv.Decimal;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.Topic;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.backup.Backup;
import io.flotilla.kv.backup.Outline;
import io.flotilla.kv.backup.Restores;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.StoredColumn;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.table.Table;
import io.flotilla.kv.table.TableSweeper;
import io.flotilla.simulation.scenario.DutyCrash;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.backup.Pages;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The scenarios {@code TB…} and {@code LC1}, and the swarm of tables. */
public final class TableScenarios {
  private TableScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        of("TB1", "A table behaves like a map of maps", TableScenarios::againstModel),
        of("TB2", "Increments and checked mutations count once through moves", TableScenarios::countThroughMoves),
        of("TB3", "A mutation waits for a transaction on any column of its row", TableScenarios::lockedColumn),
        of("TB4", "A dropped table returns from a backup", TableScenarios::backupAndRestore),
        of("TB5", "The daily sweep drops old versions, and a watcher sees it", story -> dailySweep(story, () -> { })),
        of("TB6", "A mutation refuses a cell that has expired, and a row of over 16 MiB", TableScenarios::limits),
        of("TB7", "The next leader finishes the daily sweep", TableScenarios::sweeperKilled),
        of("LC1", "Late copies of the store's destructive commands destroy nothing newer", LateCommands::play));
  }

  public static Scenario swarm() {
    return of("SWARM13", "Tables", TableScenarios::playSwarm);
  }

  private static Scenario of(String id, String title, Consumer<TableStory> play) {
    return new Scenario(id, title, world -> play.accept(new TableStory(world)));
  }

  private static void againstModel(TableStory story) {
    RandomUse use = new RandomUse(story);
    IntStream.range(0, 150).forEach(_ -> use.step());
    use.checkAll();
  }

  private static void countThroughMoves(TableStory story) {
    Counters counters = new Counters(story);
    useDuring(story, IntStream.range(0, 4).mapToObj(_ -> counters.newClient()).toList(), 30, () -> {
      story.moveRowsFrom(Counters.TABLE, "b", "g2");
      story.awaitMoves();
      story.moveRowsFrom(Counters.TABLE, "c", "g1");
      story.awaitMoves();
      story.shards.moveAll("g2");
      story.shards.advance(500);
    });
    counters.checkAll();
  }

  private static void playSwarm(TableStory story) {
    Counters counters = new Counters(story);
    story.moveRowsFrom(Counters.TABLE, "b", "g2");
    story.awaitMoves();
    RandomUse use = new RandomUse(story);
    useDuring(story, List.of(use::step, counters.newClient(), counters.newClient(), counters.newClient()), 200, () -> {
      new ShardSwarm(story.shards, story.random, TableStory.GROUPS).maybeWithLocalReplicas().disturb();
      story.world.advance(ShardSwarm.LONGEST_FAULT);
    });
    counters.checkAll();
    use.checkAll();
  }

  /** Each client repeats its step until the disturbance has ended. */
  private static void useDuring(TableStory story, List<Runnable> clients, int longestPauseMillis, Runnable disturbance) {
    boolean[] isEnding = {false};
    clients.forEach(step -> story.shards.go(() -> {
      while (!isEnding[0]) {
        step.run();
        story.shards.advance(1 + story.random.nextInt(longestPauseMillis));
      }
    }));
    disturbance.run();
    isEnding[0] = true;
    story.shards.end();
  }

  /** The transaction is committed, but the row's group has not applied it yet. */
  private static void lockedColumn(TableStory story) {
    story.result(() -> story.tables.create("t", Map.of("f", Family.keeping(1))));
    story.moveRowsFrom("t", "", "g2");
    story.awaitMoves();
    Gate gate = new Gate(story.cluster.groups(TableStory.DOOR));
    gate.hold(Gate.commands(VoteCommand.Commit.class));
    byte[] ten = StoredColumn.EMPTY.with(new StoredColumn.CellVersion(1, Decimal.format(10))).encode();
    KvReply reply = story.await(story.cluster.newClient(TableStory.DOOR, gate)
        .execute(new KvRequest.Batch(List.of(put("first", ten), put(TableKeys.ofColumn("t", "row", "f:b"), ten)))));
    require(reply instanceof KvReply.BatchApplied, "Contract", "the transaction gets %s", reply);

    Mutation both = Mutation.of(Mutation.increment("f:a", 1), Mutation.increment("f:b", 1));
    long sum = story.mutateOnce(story.tables.table("t"), "row", both).join().number(1);
    require(sum == 11, "Linearizability", "the increment of 10 gives %d", sum);
  }

  private static KvRequest.Put put(String key, byte[] value) {
    return new KvRequest.Put(Key.of(key), value, KvRequest.Condition.ALWAYS);
  }

  private static void backupAndRestore(TableStory story) {
    RandomUse use = new RandomUse(story);
    IntStream.range(0, 30).forEach(_ -> use.step());
    story.awaitMoves();
    Backup backup = Pages.valueOf(story.await(
        story.cluster.backups(TableStory.DOOR, story.cluster.groups(TableStory.DOOR)).begin(new UUID(1, 1))));
    List<SavedKey> keys = Pages.valueOf(Pages.readAll(story.world.kernel(), backup, () -> { }));

    // Only an empty cluster accepts a restore, so the drop must leave no key.
    story.result(() -> story.tables.drop(RandomUse.TABLE));
    story.await(story.client().delete("first"));
    Outline.Builder outline = new Outline.Builder();
    keys.forEach(outline::add);
    long revision = keys.stream().mapToLong(SavedKey::revision).max().orElseThrow();
    Restores restores = story.cluster.restores(TableStory.DOOR, story.cluster.groups(TableStory.DOOR));
    Instant now = Instant.ofEpochMilli(story.world.node(TableStory.DOOR).clock().millis());
    long id = Pages.valueOf(story.await(restores.begin(outline.build("tables", now.minusSeconds(1), revision), now))).id();
    Pages.valueOf(story.await(restores.load(id, keys)));
    Pages.valueOf(story.await(restores.finish(id, keys.size())));

    use.checkAll();
    IntStream.range(0, 10).forEach(_ -> use.step());
  }

  private static void limits(TableStory story) {
    story.result(() -> story.tables.create("t", Map.of("f", Family.keeping(1).withMaxAge(Duration.ofDays(1)))));
    story.result(() -> story.tables.create("t", Map.of("f", Family.keeping(2)))); // The maximum age stays.
    Table table = story.tables.table("t");
    long nowMillis = story.world.node(TableStory.DOOR).clock().millis();
    expectRefusal(story, table, Mutation.set("f:a", nowMillis, new byte[1]), KvReply.Invalid.class);
    story.result(() -> story.tables.removeMaxAge("t", "f").thenApply(_ -> true));
    story.result(() -> table.mutate("old", Mutation.set("f:a", nowMillis, new byte[1])));

    IntStream.range(0, 17).forEach(i -> story.result(() -> table.mutate("row", Mutation.set("f:" + i, new byte[1_000_000]))));
    expectRefusal(story, table, Mutation.deleteRow(), KvReply.TooLarge.class);
    story.result(() -> table.mutate("row", Mutation.delete("f:0")));
    require(story.mutateOnce(table, "row", Mutation.of(Mutation.deleteRow())).join().results().getFirst().deleted(),
        "Contract", "the refused deletion has removed the row");
  }

  private static void expectRefusal(TableStory story, Table table, Mutation.RowStep step, Class<? extends KvReply> type) {
    Optional<KvReply> refusal = TableStory.refusalOf(story.mutateOnce(table, "row", Mutation.of(step)));
    require(refusal.filter(type::isInstance).isPresent(), "Contract", "the mutation gets %s instead of %s", refusal,
        type.getSimpleName());
  }

  /** The sweeper ends before it has reached the second table. */
  private static void sweeperKilled(TableStory story) {
    story.result(() -> story.tables.create("first", Map.of("old", Family.keeping(1).withMaxAge(Duration.ofHours(1)))));
    dailySweep(story, () -> {
      story.shards.advance(story.random.nextInt(5));
      DutyCrash.killLeader(story.world, story.cluster, TableSweeper.NAME);
      story.world.advance(Duration.ofSeconds(10));
    });
  }

  private static void dailySweep(TableStory story, Runnable meanwhile) {
    Family aging = Family.keeping(1).withMaxAge(Duration.ofHours(1));
    story.result(() -> story.tables.create("t", Map.of("old", aging, "kept", Family.keeping(1))));
    List<Change> changes = new ArrayList<>();
    story.await(story.cluster.client(TableStory.DOOR)
        .watch(Topic.prefix("tables/t/{"), event -> changes.addAll(event.changes())));
    Table table = story.tables.table("t");
    story.result(() -> table.mutate("row", Mutation.increment("old:n", 1), Mutation.increment("kept:n", 1)));
    story.world.nodes().forEach(node -> node.jumpWallClock(Duration.ofDays(1)));
    // The sweepers' own timers would take minutes.
    story.world.nodes().forEach(node -> node.deliver(TableSweeper.NAME, Rounds.Wake.INSTANCE));
    meanwhile.run();

    story.shards.expect(() -> changes.size() >= 3, "the table is not swept");
    Key old = Key.of(TableKeys.ofColumn("t", "row", "old:n"));
    require(changes.size() == 3 && changes.getLast() instanceof Change.Delete deletion && deletion.key().equals(old),
        "Contract", "the watcher gets %s", changes);
  }
}
