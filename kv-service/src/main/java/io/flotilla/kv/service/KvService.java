package io.flotilla.kv.service;

import io.flotilla.cluster.duty.Duties;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.planner.ShardMeter;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.backup.Restores;
import io.flotilla.kv.cache.NearCaches;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.move.KvShardMeter;
import io.flotilla.kv.move.MoveEvents;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.kv.move.ShardMover;
import io.flotilla.kv.quota.KeyMeters;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.kv.store.ViewBudget;
import io.flotilla.kv.table.TableSweeper;
import io.flotilla.kv.table.TableTime;
import io.flotilla.kv.table.Tables;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The key-value store on a node: the state machine of its groups, the node's own client, the mover of shards, tables, and restores. */
public final class KvService implements Service {
  private final CoordinationClient client;
  private final ShardAdmin shards;
  private final ShardMeter meter;
  private final Restores restores;
  private final NearCaches caches;
  private final Tables tables;
  private final KeyMeters keyMeters;
  private final ViewBudget views = ViewBudget.ofHeap();

  /** Starts the service, with a client that coordinates all its batches itself. The mover copies at most {@code moveBytesPerSecond}. */
  public KvService(NodeContext node, KvSettings settings, long moveBytesPerSecond, MoveEvents events) {
    this(node, KvClients.inNode(node.groups(), node.directory(), settings, node.time(), node.newRandom()), settings, moveBytesPerSecond, events);
  }

  /** The same with this client. */
  public KvService(NodeContext node, KvClient store, KvSettings settings, long moveBytesPerSecond, MoveEvents events) {
    client = new CoordinationClient(store, node.groups(), node.directory(), node.time(), node.newRandom(), node::spawn);
    shards = new ShardAdmin(node.groups(), node.planner(), node.clock());
    meter = new KvShardMeter(node.groups(), node.clock());
    restores = new Restores(node.groups(), node.planner(), node.time(), settings.bounds().maxValueBytes());
    caches = new NearCaches(store, node.groups(), node.directory());
    tables = new TableTime(node.clock(), node.time()::after).tablesOf(store);
    keyMeters = new KeyMeters(node.groups());
    Duties duties = node.duties();
    ActorRef<ShardMover.Command> mover = node.spawn(duties.whileLeading(Registry.META,
        ShardMover.create(node.directory(), node.groups(), node.clock(), moveBytesPerSecond, events)), ShardMover.NAME);
    node.directory().follow(_ -> mover.tell(ShardMover.ViewChanged.INSTANCE));
    node.spawn(duties.whileLeading(Registry.META, TableSweeper.create(tables)), TableSweeper.NAME);
  }

  public CoordinationClient client() {
    return client;
  }

  public ShardAdmin shards() {
    return shards;
  }

  public Restores restores() {
    return restores;
  }

  public Tables tables() {
    return tables;
  }

  public NearCaches caches() {
    return caches;
  }

  @Override
  public Map<String, MachineFactory> kinds() {
    return Map.of(GroupKinds.KV,
        (groupId, generation) -> new KvStateMachine(groupId, generation, () -> client.resolver().wake(groupId), views));
  }

  @Override
  public Optional<ShardMeter> shardMeter() {
    return Optional.of(meter);
  }

  @Override
  public Optional<MeteredStore> meteredStore() {
    return Optional.of(keyMeters);
  }
}
