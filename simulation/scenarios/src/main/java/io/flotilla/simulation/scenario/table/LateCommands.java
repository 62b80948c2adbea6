package io.flotilla.simulation.scenario.table;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.table.Catalog;
import io.flotilla.kv.table.Definition;
import io.flotilla.kv.table.RowScan;
import io.flotilla.kv.table.TableTime;
import io.flotilla.kv.table.Tables;
import io.flotilla.simulation.scenario.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * A node stalls in a destructive command. The client repeats the command at another node, and creates the thing again.
 * Then the first node continues, and the new thing must stay. A command that takes several requests stalls before each.
 */
final class LateCommands {
  private static final String LAW = "Late commands";
  private static final String TABLE = "daily";
  private static final byte[] VALUE = {1};
  private static final Key KEY = Key.of("{late}key");
  private static final Lifetime.Ttl TTL = new Lifetime.Ttl(Duration.ofHours(1), "");

  private final TableStory story;
  private final Tables tables;

  private LateCommands(TableStory story) {
    this.story = story;
    this.tables = tablesOf(story.client());
  }

  static void play(TableStory story) {
    LateCommands late = new LateCommands(story);
    late.fillTable();
    story.moveRowsFrom(TABLE, "m", "g2");
    story.awaitMoves();
    for (IntPredicate command : List.<IntPredicate>of(late::dropTable, late::changeRules)) {
      int sentBefore = 0;
      while (command.test(sentBefore)) {
        sentBefore++;
      }
    }
    List.of(Mutation.deleteRow(), Mutation.deleteFamily("f"), Mutation.delete("f:a")).forEach(late::deleteCells);
    late.deleteKeys(new KvRequest.Delete(KEY, KvRequest.Condition.ALWAYS));
    late.deleteKeys(new KvRequest.DeleteRange(KeyRange.prefix("{late}")));
    late.releaseLock();
    late.revokeLease();
  }

  /**
   * Plays one command. {@code send} gets the client of the node that works on it.
   *
   * @param sentBefore how many requests the first node sends before it stalls
   * @return false if the command has fewer requests, and has ended without a stall
   */
  private <T> boolean stall(String command, int sentBefore, Function<KvClient, CompletionStage<T>> send, Runnable createAgain,
      BooleanSupplier isIntact) {
    Gate gate = new Gate(story.cluster.groups(TableStory.DOOR));
    int[] sent = {0};
    gate.hold(_ -> sent[0]++ >= sentBefore);
    CompletableFuture<T> first = send.apply(story.cluster.newClient(TableStory.DOOR, gate)).toCompletableFuture();
    story.shards.expect(() -> gate.isHolding() || first.isDone(), command + " neither stalls nor ends");
    boolean hasStalled = gate.isHolding();

    story.result(() -> send.apply(story.client()).toCompletableFuture());
    createAgain.run();
    gate.open();
    story.await(first.handle((_, _) -> true));
    require(isIntact.getAsBoolean(), LAW, "%s, stalled after %d requests, destroys what came later", command, sentBefore);
    return hasStalled;
  }

  // Tables

  private boolean dropTable(int sentBefore) {
    OptionalLong incarnation = OptionalLong.of(definition().orElseThrow().incarnation());
    return stall("a drop", sentBefore, client -> catalogOf(client).drop(TABLE, incarnation), this::fillTable, this::hasRows);
  }

  private boolean changeRules(int sentBefore) {
    OptionalLong revision = OptionalLong.of(definition().orElseThrow().revision());
    Map<String, Family> later = Map.of("f", Family.keeping(9));
    return stall("a change of rules", sentBefore,
        client -> catalogOf(client).define(TABLE, Map.of("f", _ -> Family.keeping(1)), revision),
        () -> story.result(() -> tables.create(TABLE, later)),
        () -> definition().orElseThrow().table().families().equals(later));
  }

  private void deleteCells(Mutation.RowStep step) {
    SessionStamp stamp = newStamp();
    // The first request reads the definition.
    stall("the deletion " + step, 1, client -> tablesOf(client).table(TABLE).mutate("a", Mutation.of(step), stamp),
        this::fillTable, this::hasRows);
  }

  /** Each group gets a row. */
  private void fillTable() {
    story.result(() -> tables.create(TABLE, Map.of("f", Family.keeping(3))));
    List.of("a", "z").forEach(row -> story.result(() -> tables.table(TABLE).mutate(row, Mutation.set("f:a", VALUE))));
  }

  private boolean hasRows() {
    return definition().filter(found -> !found.isDropping()).isPresent()
        && story.scan(tables.table(TABLE), RowScan.all()).size() == 2;
  }

  private Optional<Definition> definition() {
    return story.result(() -> Catalog.of(tables).describe(TABLE));
  }

  private Catalog catalogOf(KvClient client) {
    return Catalog.of(tablesOf(client));
  }

  /** It does not wait for the caches of other clients, because all rows are written by one. */
  private Tables tablesOf(KvClient client) {
    return new TableTime(story.world.node(TableStory.DOOR).clock(), _ -> CompletableFuture.completedFuture(null)).tablesOf(client);
  }

  // Keys, locks and leases

  private void deleteKeys(KvRequest.Write deletion) {
    Runnable put = () -> ask(new KvRequest.Put(KEY, VALUE, KvRequest.Condition.ALWAYS));
    put.run();
    stall(deletion, put, () -> ask(new KvRequest.Get(KEY, KvRequest.Consistency.LINEARIZABLE)) instanceof KvReply.Found);
  }

  private void releaseLock() {
    LeaseId lease = grant();
    Runnable acquire = () -> ask(new KvRequest.Join(KEY, new Lifetime.Leased(lease), 1, VALUE, false));
    acquire.run();
    stall(new KvRequest.Leave(KEY, lease), acquire, () -> ask(new KvRequest.GetPlace(KEY, lease)) instanceof KvReply.Held);
  }

  private void revokeLease() {
    LeaseId[] lease = {grant()};
    stall(new KvRequest.Revoke(lease[0]), () -> lease[0] = grant(),
        () -> ask(new KvRequest.InspectLease(lease[0])) instanceof KvReply.LeaseState);
  }

  private LeaseId grant() {
    return ((KvReply.Granted) ask(new KvRequest.Grant(KEY, TTL))).lease();
  }

  /** Both copies have the same stamp. */
  private void stall(KvRequest.Write write, Runnable createAgain, BooleanSupplier isIntact) {
    SessionStamp stamp = newStamp();
    stall(write.getClass().getSimpleName(), 0, client -> client.ask(write, stamp), createAgain, isIntact);
  }

  private KvAnswer ask(KvRequest request) {
    return story.await(story.client().ask(request));
  }

  private SessionStamp newStamp() {
    return new SessionStamp(new UUID(story.random.nextLong(), 0), 0);
  }
}
