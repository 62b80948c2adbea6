package io.flotilla.simulation.scenario.table;

import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.table.Mutated;
import io.flotilla.kv.table.Row;
import io.flotilla.kv.table.RowPage;
import io.flotilla.kv.table.RowScan;
import io.flotilla.kv.table.Table;
import io.flotilla.kv.table.TableException;
import io.flotilla.kv.table.TableTime;
import io.flotilla.kv.table.Tables;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A cluster with two groups at the highest level. Clients use the node {@link #DOOR}, which has no replicas. */
final class TableStory {
  static final String DOOR = "n4";
  static final int GROUPS = 2;
  private static final String CONFIG =
      "flotilla { cluster.balance = off, raft { snapshot-after-entries = 20, log-cache-size = 4 KiB } }";

  final World world;
  final RandomGenerator random;
  final ClusterSimulation cluster;
  final ShardStory shards;
  final Tables tables;

  TableStory(World world) {
    this.world = world;
    random = world.newRandom();
    cluster = ClusterSimulation.of(world, 3, 1, GROUPS).config(CONFIG);
    world.nodes().forEach(Node::start);
    shards = new ShardStory(world, cluster, DOOR, 2, 1);
    shards.expect(() -> cluster.registry().groups().keySet().stream().allMatch(id -> cluster.levels().of(id) == Level.HIGHEST),
        "the groups do not reach their level");
    tables = tablesWith(world.node(DOOR).clock()::millis);
  }

  KvClient client() {
    return cluster.client(DOOR);
  }

  /** A client with its own cache and its own time of day. */
  Tables tablesWith(LongSupplier timeOfDayMillis) {
    Node door = world.node(DOOR);
    RaftClock clock = new RaftClock() {
      @Override
      public long nanos() {
        return door.clock().nanos();
      }

      @Override
      public long millis() {
        return timeOfDayMillis.getAsLong();
      }
    };
    return new TableTime(clock, door.time()::after).tablesOf(client());
  }

  /** Gives the rows from this text on a shard of their own, and starts its move to the group. */
  void moveRowsFrom(String table, String text, String group) {
    String border = TableKeys.ofRowsFrom(table, text);
    cluster.expectDone(ShardStory.LIMIT, () -> shards.admin().split(shardOf(border), Optional.of(border)));
    cluster.expectDone(ShardStory.LIMIT,
        () -> shards.changes().execute(new RegistryCommand.MoveShard(shardOf(border), group, false)));
  }

  private String shardOf(String key) {
    return shards.shards().shardOf(Key.of(key).utf8()).id();
  }

  void awaitMoves() {
    shards.expect(() -> !shards.isMoving(), "the moves do not end");
  }

  <T> T await(CompletionStage<T> result) {
    return world.kernel().await(result);
  }

  /** Repeats the request until it has a result, or a refusal that is final. */
  <T> CompletableFuture<T> untilKnown(Supplier<CompletableFuture<T>> request) {
    long untilNanos = world.nowNanos() + ShardStory.LIMIT.toNanos();
    while (world.nowNanos() < untilNanos) {
      CompletableFuture<T> result = request.get();
      await(result.handle((_, _) -> true));
      if (refusalOf(result).filter(TableStory::isTemporary).isEmpty()) {
        return result;
      }
      shards.advance(20);
    }
    throw new LawBroken("Progress", "a request to a table gets no answer");
  }

  static boolean isTemporary(KvReply refusal) {
    return refusal instanceof KvReply.Unavailable || refusal instanceof KvReply.OutcomeUnknown;
  }

  static Optional<KvReply> refusalOf(CompletableFuture<?> done) {
    return done.isCompletedExceptionally() && done.exceptionNow() instanceof TableException refusal
        ? Optional.of(refusal.reply()) : Optional.empty();
  }

  <T> T result(Supplier<CompletableFuture<T>> request) {
    return untilKnown(request).join();
  }

  /** All attempts have the same stamp. */
  CompletableFuture<Mutated> mutateOnce(Table table, String row, Mutation mutation) {
    SessionStamp stamp = new SessionStamp(new UUID(random.nextLong(), 0), 0);
    return untilKnown(() -> table.mutate(row, mutation, stamp));
  }

  /** The rows of all pages. */
  List<Row> scan(Table table, RowScan scan) {
    RowPage page = result(() -> table.scan(scan));
    List<Row> rows = new ArrayList<>(page.rows());
    page.cursor().ifPresent(cursor -> rows.addAll(scan(table, scan.from(cursor))));
    return rows;
  }

  static List<String> describe(List<Row> rows) {
    return rows.stream().flatMap(row -> row.cells().stream()
        .map(cell -> row.name() + " " + cell.column() + " " + cell.timestamp() + " " + cell.text())).toList();
  }
}
