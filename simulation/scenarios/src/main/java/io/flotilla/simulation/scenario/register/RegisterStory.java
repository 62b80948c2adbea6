package io.flotilla.simulation.scenario.register;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.register.AcceptorProtocol;
import io.flotilla.cluster.register.AcceptorProtocol.Question;
import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.cluster.register.RegisterEpoch;
import io.flotilla.cluster.register.RegisterEvents;
import io.flotilla.cluster.register.RegisterLimits;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterService;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.Level;
import io.flotilla.raft.PeerId;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.SimulatedStorage;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** A cluster with registers, and the history of all calls. Its planner does not balance, so the founders stay the acceptors. */
final class RegisterStory {
  static final Duration LIMIT = Duration.ofSeconds(60);
  static final RegisterLimits LIMITS = new RegisterLimits(12, 3, 40);
  private static final Duration REQUEST_LIMIT = Duration.ofSeconds(5);

  final World world;
  final ClusterSimulation cluster;
  private final Map<String, RegisterClient> clients = new HashMap<>();
  private final Map<String, Integer> storedNames = new HashMap<>();
  private final List<Operation> history = new ArrayList<>();
  private final List<Runnable> held = new ArrayList<>();
  private BiPredicate<String, Question> isHeld = (_, _) -> false;
  private RegisterEpoch epoch = RegisterEpoch.NONE;
  private int sweeps;
  private int openCalls;
  private int values;
  private boolean isLoaded;

  RegisterStory(World world, ClusterSimulation cluster) {
    this(world, cluster, LIMITS);
  }

  RegisterStory(World world, ClusterSimulation cluster, RegisterLimits limits) {
    this.world = world;
    this.cluster = cluster.config("flotilla.cluster.balance = off").with(node -> startService(node, limits));
    world.nodes().forEach(node -> node.screenWith(message -> lets(node, message)));
  }

  /** n1 to n3 found the cluster, and {@code others} more nodes join it. */
  static Scenario of(String id, String title, int others, Consumer<RegisterStory> script) {
    return new Scenario(id, title, world -> new RegisterStory(world, ClusterSimulation.of(world, 3, others)).play(script));
  }

  void play(Consumer<RegisterStory> script) {
    world.nodes().forEach(Node::start);
    await("all nodes join", () -> cluster.registry().nodes().size() == world.nodes().size());
    await("a new cluster reaches its level", () -> cluster.levels().of(Registry.META) == Level.HIGHEST);
    script.accept(this);
    endLoad();
    world.checkLinearizable(history);
  }

  private Service startService(NodeContext context, RegisterLimits limits) {
    String node = context.self().id();
    SimulatedStorage.get(world.kernel().system()).keep(RegisterService.persistenceIdOf(node), world.node(node));
    RegisterService service = new RegisterService(context, REQUEST_LIMIT, new RegisterEvents() {
      @Override
      public void stored(int names) {
        storedNames.put(node, names);
      }

      @Override
      public void swept() {
        sweeps++;
      }
    }, limits);
    clients.put(node, service.client());
    return service;
  }

  // Questions

  private boolean lets(Node node, Object message) {
    if (!(message instanceof AcceptorProtocol.Ask ask)) {
      return true;
    }
    world.check(!PeerId.isWitness(node.id()), "No payload", "the witness gets %s", ask);
    epoch = ask.epoch().number() > epoch.number() ? ask.epoch() : epoch;
    if (isHeld.test(node.id(), ask.question())) {
      held.add(() -> node.deliver(AcceptorProtocol.NAME, ask));
      return false;
    }
    return true;
  }

  /** From now on, holds back these questions to these nodes, and no others. They are lost unless they are released. */
  void hold(BiPredicate<String, Question> questions) {
    isHeld = questions;
  }

  void holdNothing() {
    hold((_, _) -> false);
  }

  /** Only the acceptors on these nodes get questions. */
  void askOnly(String... nodes) {
    hold((node, _) -> !List.of(nodes).contains(node));
  }

  boolean holdsAny() {
    return !held.isEmpty();
  }

  /** Delivers the questions that were held back, unless they still are. */
  void release() {
    List<Runnable> late = List.copyOf(held);
    held.clear();
    late.forEach(Runnable::run);
  }

  // Calls

  /** Completes with an unknown outcome if the node crashes. */
  CompletableFuture<RegisterReply> begin(String node, String name, Call call) {
    long invoked = world.nowNanos();
    CompletableFuture<RegisterReply> ended = new CompletableFuture<>();
    openCalls++;
    clients.get(node).execute(RegisterCalls.request(name, call)).thenAccept(ended::complete);
    world.node(node).onCrash(() -> ended.complete(new RegisterReply.OutcomeUnknown()));
    return ended.thenApply(reply -> {
      openCalls--;
      history.add(new Operation(history.size(), name, call, RegisterCalls.outcome(reply), invoked, world.nowNanos()));
      return reply;
    });
  }

  /** Lets a moment pass first, so that the checker sees the call after the earlier ones. */
  RegisterReply call(String node, String name, Call call) {
    advance(1);
    return world.kernel().await(begin(node, name, call));
  }

  /** The call must get a result. */
  void complete(String node, String name, Call call) {
    RegisterReply reply = call(node, name, call);
    require(RegisterCalls.outcome(reply) instanceof Outcome.Answered, "Progress", "%s of %s at %s: %s", call, name, node, reply);
  }

  void put(String node, String name) {
    complete(node, name, new Call.Put(newValue()));
  }

  void get(String node, String name) {
    complete(node, name, new Call.Get());
  }

  void delete(String node, String name) {
    complete(node, name, new Call.Delete());
  }

  RegisterReply list(String node) {
    return world.kernel().await(clients.get(node).list());
  }

  String newValue() {
    return "v" + ++values;
  }

  /** Each running node makes one random call after the other, until {@link #endLoad}. */
  void beginLoad(List<String> names, int maxPauseMillis) {
    isLoaded = true;
    world.nodes().forEach(node -> callAtRandom(node, names, maxPauseMillis, world.newRandom()));
  }

  private void callAtRandom(Node node, List<String> names, int maxPauseMillis, RandomGenerator random) {
    Call call = switch (random.nextInt(8)) {
      case 0, 1 -> new Call.Put(newValue());
      case 2, 3 -> new Call.Cas(random.nextInt(3), newValue());
      case 4, 5 -> new Call.Delete();
      default -> new Call.Get();
    };
    if (isLoaded) {
      CompletionStage<?> ended = node.isUp() ? begin(node.id(), names.get(random.nextInt(names.size())), call)
          : CompletableFuture.completedFuture(null);
      ended.thenRun(() -> world.after(Duration.ofMillis(1 + random.nextInt(maxPauseMillis)),
          () -> callAtRandom(node, names, maxPauseMillis, random)));
    }
  }

  void endLoad() {
    isLoaded = false;
    await("all calls end", () -> openCalls == 0);
  }

  // Sweeps

  /** Leaves enough tombstones for a sweep. */
  void causeSweep(String node) {
    IntStream.range(0, LIMITS.sweepAfter()).forEach(number -> delete(node, "tombstone" + number));
  }

  void awaitSweepAfter(Runnable cause) {
    int before = sweeps;
    cause.run();
    await("a sweep ends", () -> sweeps > before);
  }

  void sweep(String node) {
    awaitSweepAfter(() -> causeSweep(node));
  }

  void moveMeta(String... voters) {
    cluster.expectDone(LIMIT, () ->
        cluster.admin(voters[0]).changeMembers(Registry.META, new TreeSet<>(List.of(voters)), new TreeSet<>()));
  }

  void awaitAcceptors(String... nodes) {
    await("the acceptors are " + List.of(nodes), () -> !epoch.isSweeping() && epoch.nodes().equals(List.of(nodes)));
  }

  /** Gives the node an empty folder, repairs its replicas, and waits until it is an acceptor again, if it was one. */
  void replaceDisk(String node, String operator) {
    world.node(node).crash();
    world.node(node).disk().lose();
    world.node(node).start();
    String folderId = cluster.folderId(node);
    await(node + " joins again", () -> cluster.registry().nodes().get(node).folderId().equals(folderId));
    cluster.expectDone(LIMIT, () -> cluster.admin(operator).repairNode(node));
    await("the lost acceptor is replaced", () -> !epoch.isSweeping()
        && epoch.acceptors().stream().allMatch(id -> !id.node().equals(node) || id.folderId().equals(folderId)));
  }

  /** The highest epoch that has reached a node. */
  RegisterEpoch epoch() {
    return epoch;
  }

  int namesOn(String node) {
    return storedNames.get(node);
  }

  // Time and laws

  void advance(long millis) {
    world.advance(Duration.ofMillis(millis));
  }

  void await(String what, BooleanSupplier condition) {
    require(world.kernel().until(condition, LIMIT), "Progress", "not within %s: %s; the epoch is %s", LIMIT, what, epoch);
  }
}
