package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.EtcdService;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.gateway.GatewaySettings;
import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.store.Bounds;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.Outcome;
import io.flotilla.etcd.store.PageLimits;
import io.flotilla.etcd.store.Transaction;
import io.flotilla.etcd.store.Write;
import io.flotilla.etcd.wire.ClusterMessages.HashKvRequest;
import io.flotilla.etcd.wire.ClusterMessages.HashKvResponse;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.Method;
import io.flotilla.net.Allowance;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.TamperedMachine;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code HashKV} on three members: n1 has small pages, n2 has its rows on disk, and n3 stores a wrong value. n4 has no replica. */
final class HashScenario {
  private static final String LAW = "Own hashes";
  private static final long LATEST = 0;

  private final World world;
  private final ClusterSimulation cluster;
  private final Map<String, Gateway> gateways = new HashMap<>();

  /** An {@link EtcdStory} would not tolerate the wrong value. */
  HashScenario(World world) {
    this.world = world;
    cluster = ClusterSimulation.of(world, 3, 1).config("flotilla.cluster.balance = off")
        .with(this::startService).withFaultyMachines("n3", TamperedMachine::new);
    world.recordLimits().set("n2", 128);
    start("n1", "n2", "n3");
    start("n4");
  }

  private EtcdService startService(NodeContext node) {
    String id = node.self().id();
    GatewaySettings settings =
        new GatewaySettings(Duration.ofSeconds(3), 128, new Allowance.Fixed(1_000), 1 << 20, EtcdStory.SWEEP_DELAY, Optional.empty());
    gateways.put(id, new Gateway(node, settings, SimulatedAccess.INSECURE, new EtcdStory.GatewayWatch(world, () -> { }), EtcdStory.SPOOL));
    return EtcdService.withGateway(node, gateways.get(id), "http://" + id, id.equals("n1") ? EtcdStory.SMALL_PAGES : PageLimits.USUAL);
  }

  private void start(String... nodes) {
    Stream.of(nodes).map(world::node).forEach(Node::start);
    require(world.kernel().until(() -> Stream.of(nodes).allMatch(node -> cluster.whyNotReady(node).isEmpty()), EtcdStory.LIMIT),
        EtcdStory.PROGRESS, "the nodes do not become ready");
  }

  void play() {
    expectHashes(LATEST, -1, true);
    IntStream.range(0, 12).forEach(number -> put("k" + number % 8, "right"));
    long before = expectHashes(LATEST, -1, true);
    long wrong = put("z", TamperedMachine.VALUE);
    long overwritten = put("z", "right");
    require(expectHashes(wrong - 1, -1, true) == before, LAW, "later writes change the hash of a revision");
    expectHashes(LATEST, -1, false);

    write(new Write.Compact(wrong, 2_000));
    long unswept = expectHashes(wrong, wrong, false);
    expectError("n1", wrong - 1, EtcdError.COMPACTED::equals);
    world.advance(Duration.ofSeconds(3));
    require(expectHashes(wrong, wrong, false) == unswept, LAW, "the sweep changes a hash");

    write(new Write.Compact(overwritten, 0));
    expectHashes(LATEST, overwritten, true);
    expectError("n1", overwritten + 1, EtcdError.FUTURE_REVISION::equals);
    expectError("n4", LATEST, error -> error.code() == Code.FAILED_PRECONDITION);
  }

  private long put(String key, String value) {
    return ((Outcome.Executed) write(Transaction.of(new Operation.Put(Kv.bytes(key), Kv.bytes(value), 0)))).revision();
  }

  private Outcome write(Write write) {
    EtcdCommand batch = new EtcdCommand.Batch(world.random().nextLong(), 1, Bounds.USUAL, List.of(write));
    EtcdReply reply = world.kernel().await(new EtcdGroup(cluster.groups("n1"), EtcdStory.LIMIT).send(batch, true));
    return ((EtcdReply.Outcomes) reply).outcomes().getFirst();
  }

  /** Returns the hash of the healthy members. */
  private long expectHashes(long revision, long floor, boolean isThirdEqual) {
    world.advance(Duration.ofMillis(500));
    List<HashKvResponse> all = new ArrayList<>();
    for (String node : List.of("n1", "n2", "n3")) {
      Optional<EtcdError> error = hash(node, revision, all::add);
      require(error.isEmpty(), LAW, "%s gives %s", node, error);
      long hashed = revision == LATEST ? all.getLast().header().orElseThrow().revision() : revision;
      require(all.getLast().compactRevision() == floor && all.getLast().hashRevision() == hashed, LAW, "%s gives %s", node, all.getLast());
    }
    long healthy = all.getFirst().hash();
    require(all.get(1).hash() == healthy && (all.getLast().hash() == healthy) == isThirdEqual, LAW, "the members give %s", all);
    return healthy;
  }

  private void expectError(String node, long revision, Predicate<EtcdError> isRight) {
    Optional<EtcdError> error = hash(node, revision, _ -> { });
    require(error.filter(isRight).isPresent(), LAW, "for revision %d, %s gives the error %s", revision, node, error);
  }

  private Optional<EtcdError> hash(String node, long revision, Consumer<HashKvResponse> onResponse) {
    SimulatedCall<HashKvResponse> call =
        new SimulatedCall<>(world.node(node), gateways.get(node), Method.HASH_KV, Metadata.NONE, HashKvResponse.class, onResponse);
    call.send(new HashKvRequest(revision));
    return world.kernel().await(call.ended());
  }
}
