package io.flotilla.simulation.scenario.files;

import static io.flotilla.simulation.law.LawBroken.require;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.files.FileService;
import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.Stamp;
import io.flotilla.files.node.FileSettings;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.files.node.Roster;
import io.flotilla.files.platform.FilePlatform;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A cluster whose nodes all have the file store, with its clients and its laws. It has one bucket. */
final class FileStory {
  static final String PROGRESS = "Progress";
  static final Duration LIMIT = Duration.ofSeconds(90);
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final Duration POLL = Duration.ofMillis(50);

  /** A node since its latest start. */
  private record Started(SimulatedThreads threads, SimulatedPort port, FileService service) {}

  final World world;
  final ClusterSimulation cluster;
  final FileSettings settings;
  final ChunkLaws laws;
  final History history;
  final LateCommands late;
  final LatestNamespace namespace;
  private final SortedMap<String, SimulatedDisk> disks = new TreeMap<>();
  private final Map<String, Started> started = new HashMap<>();
  private final Duration clockOfN2;
  private Consumer<LatestNamespace.Applied> checks = this::checkHistory;
  private long lastSequence;

  FileStory(World world, Stage stage) {
    this.world = world;
    clockOfN2 = stage.clockOfN2();
    world.recordLimits().mix();
    namespace = new LatestNamespace(world, this::onApplied);
    history = new History(world, namespace);
    laws = new ChunkLaws(world, namespace, disks);
    settings = FileSettings.from(ConfigFactory.parseString(stage.config()).withFallback(world.kernel().system().settings().config()));
    cluster = ClusterSimulation.of(world, stage.replicas(), stage.nodes() + stage.spares() - stage.replicas()).config(stage.config())
        .zones(stage.zones().toArray(String[]::new)).with(this::startService);
    late = new LateCommands(() -> cluster.groups(anyNode().id()));
    world.nodes().forEach(node -> disks.put(node.id(), new SimulatedDisk(node, chunk -> laws.checkCopy(node.id(), chunk))));
    world.nodes().stream().limit(stage.replicas()).forEach(Node::start);
    expect(() -> cluster.registry().groups().containsKey(NamespaceClient.GROUP), "the namespace gets no group");
    world.nodes().stream().limit(stage.nodes()).skip(stage.replicas()).forEach(Node::start);
    awaitReady();
    on(anyNode(), service -> {
      service.objects().createBucket(Call.BUCKET);
      return Call.BUCKET;
    });
  }

  private Service startService(NodeContext context) {
    Node node = world.node(context.self().id());
    SimulatedThreads threads = new SimulatedThreads(node);
    SimulatedPort port = new SimulatedPort(threads, host -> started.get(host).port);
    InstantSource clock = () -> Instant.ofEpochMilli(trueMillis()).plus(node.id().equals("n2") ? clockOfN2 : Duration.ZERO);
    FilePlatform platform = new FilePlatform(threads, disk(node), port, clock, node + "." + node.incarnation());
    FileService service = FileService.start(context, late.before(context.groups()), platform, settings);
    node.onCrash(disk(node)::losePower);
    started.put(node.id(), new Started(threads, port, service));
    return new ObservedService(service, namespace);
  }

  private record ObservedService(FileService real, LatestNamespace namespace) implements Service {
    @Override
    public Map<String, MachineFactory> kinds() {
      return Map.of(NamespaceClient.KIND, (_, _) -> namespace.newReplica());
    }

    @Override
    public SortedSet<String> wantedGroups() {
      return real.wantedGroups();
    }

    @Override
    public Optional<ChunkMeter> chunkMeter() {
      return real.chunkMeter();
    }

    @Override
    public Optional<MeteredStore> meteredStore() {
      return real.meteredStore();
    }
  }

  private void onApplied(LatestNamespace.Applied applied) {
    checks.accept(applied);
    laws.onApplied();
  }

  private void checkHistory(LatestNamespace.Applied applied) {
    if (history.onApplied(applied.command(), applied.reply())) {
      laws.onNamesChanged(history.model().keySet().stream().flatMap(key -> namespace.piecesOf(key).stream()).toList());
    }
  }

  /** Replaces the {@link #history}, which knows no versions. */
  void checkWith(Consumer<LatestNamespace.Applied> other) {
    checks = other;
  }

  // Nodes

  List<Node> running() {
    return world.nodes().stream().filter(Node::isUp).toList();
  }

  Node anyNode() {
    return anyOf(running());
  }

  <T> T anyOf(List<T> all) {
    return all.get(world.random().nextInt(all.size()));
  }

  /** Consecutive seeds take the variants in turn. Seed 1 takes variant 0. */
  int variant(int count) {
    return Math.floorMod(world.seed() - 1, count);
  }

  SimulatedDisk disk(Node node) {
    return disks.get(node.id());
  }

  FileService service(Node node) {
    return started.get(node.id()).service;
  }

  long sendsOf(Node node) {
    return started.get(node.id()).threads.sends;
  }

  void resetLinks(Node node) {
    world.event("reset the chunk connections of %s", node);
    started.get(node.id()).port.breakLinks();
  }

  boolean isMember(Node node) {
    return laws.chunks().stream().anyMatch(chunk -> chunk.chain().contains(node.id()));
  }

  /** Repeats an operator's request until it is done. */
  void operate(Function<PlacementAdmin, CompletionStage<ClusterAdmin.AdminReply>> request) {
    cluster.expectDone(LIMIT, () -> request.apply(cluster.placement(anyNode().id())));
  }

  /** Runs blocking code in a thread of the node, and waits for it. */
  <T> T on(Node node, Function<FileService, T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    started.get(node.id()).threads.start("operator", () -> result.complete(work.apply(service(node))));
    return world.kernel().await(result);
  }

  /** Begins an admin's call that the history does not follow. The result says whether it has succeeded. */
  CompletableFuture<Boolean> start(Node node, Consumer<ObjectStore> call) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    ObjectStore store = service(node).objects().withAdmin(true);
    started.get(node.id()).threads.start("call", () -> result.complete(Answer.of(() -> {
      call.accept(store);
      return "";
    }) instanceof Answer.Returned));
    node.onCrash(() -> result.complete(false));
    return result;
  }

  void expectDone(Node node, Consumer<ObjectStore> call) {
    require(world.kernel().await(start(node, call)), PROGRESS, "a call at %s is refused", node);
  }

  // Calls

  Call.Put newPut(String key, int length) {
    return new Call.Put(key, Body.random(world.random(), length), Condition.NONE);
  }

  /** Each writer has one session. */
  Stamp newStamp(int writer) {
    return new Stamp(new UUID(0, writer), ++lastSequence);
  }

  Call newAppend(String key, int writer) {
    Body body = Body.random(world.random(), world.random().nextInt(10, 200));
    return new StampedCall.Append(key, body, Condition.NONE, Optional.empty(), newStamp(writer));
  }

  /** The client waits for {@code delay} in the middle of its call. If the node crashes, the outcome is unknown. */
  History.Entry begin(Node node, Call call, Duration delay) {
    History.Entry entry = history.begin(call);
    SimulatedThreads threads = started.get(node.id()).threads;
    Call.Client client = new Call.Client(service(node).objects(), entry.tag, () -> threads.sleep(delay));
    threads.start(entry.tag, () -> entry.end(Answer.of(() -> call.run(client))));
    node.onCrash(() -> entry.end(Answer.UNKNOWN));
    return entry;
  }

  History.Entry begin(Node node, Call call) {
    return begin(node, call, Duration.ZERO);
  }

  Answer answerOf(History.Entry entry) {
    require(world.kernel().until(entry.answer::isDone, LIMIT), PROGRESS, "%s does not end", entry.call);
    return entry.answer.join();
  }

  void expectSuccess(History.Entry entry) {
    require(answerOf(entry) instanceof Answer.Returned, PROGRESS, "%s ends with %s", entry.call, answerOf(entry));
  }

  void expectRefusal(History.Entry entry, Refusal refusal) {
    require(answerOf(entry).equals(new Answer.Refused(refusal)), PROGRESS, "%s ends with %s, not %s", entry.call, answerOf(entry), refusal);
  }

  void call(Node node, Call call) {
    expectSuccess(begin(node, call));
  }

  /** Repeats the call at random nodes until it succeeds. */
  void retry(Call call) {
    expect(() -> answerOf(begin(anyNode(), call)) instanceof Answer.Returned, call + " never succeeds");
  }

  /** Returns the object's first piece. */
  Piece put(Node node, String key, int length) {
    call(node, newPut(key, length));
    return namespace.piecesOf(key).getFirst();
  }

  void delete(String key) {
    call(anyNode(), new Call.Delete(key, Condition.NONE));
  }

  void listAll(Node node) {
    call(node, new Call.ListPage(Call.ALL));
  }

  void readAll(Node node) {
    listAll(node);
    history.model().keySet().forEach(key -> call(node, new Call.Get(key, 0)));
  }

  // Time

  /** The time of day that a right clock shows. */
  long trueMillis() {
    return START.toEpochMilli() + TimeUnit.NANOSECONDS.toMillis(world.nowNanos());
  }

  void expect(BooleanSupplier condition, String otherwise) {
    awaitNo(() -> condition.getAsBoolean() ? Optional.empty() : Optional.of(otherwise), PROGRESS);
  }

  void awaitNo(Supplier<Optional<String>> obstacle, String law) {
    long untilNanos = world.nowNanos() + LIMIT.toNanos();
    for (Optional<String> found = obstacle.get(); found.isPresent(); found = obstacle.get()) {
      require(world.nowNanos() < untilNanos, law, "%s", found.get());
      world.advance(POLL);
    }
  }

  /** Waits until all running nodes are ready, and have the same roster. */
  void awaitReady() {
    expect(() -> rosterOf(running().getFirst()).isPresent() && running().stream().map(this::rosterOf).distinct().count() == 1,
        "the nodes do not become ready");
  }

  Optional<Roster> rosterOf(Node node) {
    return service(node).admin().roster();
  }

  /** Call this when the faults have ended. The rounds must put everything in order, and each object must be readable. */
  void end() {
    expect(history::isIdle, "a call does not end");
    readAll(awaitTidy());
  }

  /** Returns a node that knows the latest roster. */
  Node awaitTidy() {
    awaitReady();
    Node witness = anyNode();
    awaitNo(() -> rosterOf(witness).filter(this::isCurrent).map(laws::remainingWork).orElse(Optional.of("the roster is outdated")),
        "Tidy at rest");
    return witness;
  }

  private boolean isCurrent(Roster roster) {
    return roster.sites().values().stream()
        .allMatch(site -> !site.announcement().isFull() && site.state() == cluster.registry().nodes().get(site.node()).state());
  }
}
