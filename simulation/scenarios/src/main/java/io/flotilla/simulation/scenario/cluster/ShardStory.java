package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.raft.PeerId;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.kv.KvCalls;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LeaseReads;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Support for scenarios of shards. The first groups have three nodes each, so that a scenario can stop them alone. The registry and further
 * groups are on n1 to n3, and the clients use the last node. The groups that the scenario names share the shards evenly: either an operator moves
 * them, or the operator adds and removes groups and the planner moves them. At the end, the clients' history must be linearizable.
 */
public final class ShardStory {
  public static final Duration LIMIT = Duration.ofSeconds(60);
  /** Events of a run with readers on all nodes. */
  public static final String MOVING = "shards are moving";
  public static final String NOT_MOVING = "no shard is moving";
  /** The course's scenarios wait this long for calls that cannot succeed. */
  static final Duration SOON = Duration.ofSeconds(2);

  private static final int REPLICAS = 3;
  private static final Duration OPERATOR_PAUSE = Duration.ofMillis(50);
  private static final int RETRY_PAUSE_MILLIS = 10;
  private static final Duration END_LIMIT = Duration.ofSeconds(20);

  private final World world;
  private final ClusterSimulation cluster;
  private final String door;
  private final int shards;
  private final int keysPerShard;
  private final List<Operation> history = new ArrayList<>();
  private final Map<Integer, Client> clientsOfShards = new HashMap<>();
  private long moment;
  private int clients;
  private int busy;
  private boolean isEnding;
  private boolean isPlanned;
  private boolean wasMoving;
  private List<String> wanted = List.of(ShardMap.FIRST_GROUP);

  /**
   * The stage of a scenario.
   *
   * @param stoppable the number of groups with nodes of their own. Each node makes a run slower
   * @param keysPerShard each shard gets this many keys
   * @param snapshotAfter a replica saves a snapshot after this many entries
   */
  record Stage(int groups, int stoppable, int shards, int keysPerShard, LinkConditions network, int snapshotAfter) {}

  /** Splits the keys of a cluster whose nodes are started. Clients and operators use the node {@code door}, which must not fail. */
  public ShardStory(World world, ClusterSimulation cluster, String door, int shards, int keysPerShard) {
    this.world = world;
    this.cluster = cluster;
    this.door = door;
    this.shards = shards;
    this.keysPerShard = keysPerShard;
    cluster.put(door, "first", "value");
    executeAll(IntStream.range(1, shards).mapToObj(shard -> new RegistryCommand.SplitShard("s1", key((shards - shard) * keysPerShard))));
  }

  /** Changes the registry in one step, which takes far fewer messages than an operator's single requests. */
  public void executeAll(Stream<RegistryCommand> commands) {
    List<RegistryCommand> all = commands.toList();
    cluster.expectDone(LIMIT, () -> changes().execute(new RegistryCommand.Planned(cluster.registry().number(), all)));
  }

  public RegistryChanges changes() {
    return new RegistryChanges(cluster.groups(door), world.node(door).clock());
  }

  public ClusterSimulation cluster() {
    return cluster;
  }

  /** Creates a scenario in which an operator moves the shards, until it calls {@link #leaveToPlanner}. */
  public static Scenario of(String id, String title, Stage stage, Consumer<ShardStory> play) {
    return new Scenario(id, title, world -> {
      ClusterSimulation cluster = ClusterSimulation.of(world, REPLICAS, REPLICAS * stage.stoppable + 1)
          .config("flotilla { cluster.balance = off, kv.shards = 1, raft { snapshot-after-entries = %d, log-cache-size = 4 KiB } }"
              .formatted(stage.snapshotAfter));
      world.nodes().forEach(Node::start);
      ShardStory story = new ShardStory(world, cluster, "n" + world.nodes().size(), stage.shards, stage.keysPerShard);
      story.placeGroups(stage.groups);
      world.network().setConditions(stage.network);
      story.go(story::operate);
      play.accept(story);
      story.end();
    });
  }

  /** Creates a cluster in which all groups share three nodes. Only the scenario moves shards. */
  static ShardStory onSharedNodes(World world, int groups, int shards) {
    return onSharedNodes(world, REPLICAS, groups, shards);
  }

  static ShardStory onSharedNodes(World world, int nodes, int groups, int shards) {
    ClusterSimulation cluster = ClusterSimulation.of(world, nodes, 1, groups).config("flotilla.cluster.balance = off");
    world.nodes().forEach(Node::start);
    return new ShardStory(world, cluster, "n" + (nodes + 1), shards, 2);
  }

  private void placeGroups(int groups) {
    expect(() -> cluster.registry().nodes().size() == world.nodes().size(), "the nodes do not join");
    executeAll(Stream.concat(Stream.of(Registry.META, ShardMap.FIRST_GROUP).map(id -> new RegistryCommand.SetMembers(id, Members.ofVoters(nodesOf(id)))),
        IntStream.rangeClosed(2, groups).mapToObj(number -> addition("g" + number))));
    expect(this::areGroupsSettled, "the groups do not start");
  }

  /** Replaces one voter of each of the store's groups with the clients' node, so that followers answer the clients. */
  void moveReplicasToDoor() {
    expect(() -> cluster.registry().nodes().containsKey(door) && areGroupsSettled(), "the clients' node does not join");
    executeAll(cluster.registry().groups().values().stream().filter(GroupEntry::takesShards).map(group -> {
      List<String> voters = Stream.concat(group.inForce().voters().stream().skip(1), Stream.of(door)).toList();
      return new RegistryCommand.SetMembers(group.id(), Members.ofVoters(voters));
    }));
    expect(this::areGroupsSettled, "the replicas do not move");
  }

  private boolean areGroupsSettled() {
    return cluster.registry().groups().values().stream().allMatch(GroupEntry::settled);
  }

  private RegistryCommand addition(String group) {
    return new RegistryCommand.AddGroup(group, new TreeSet<>(nodesOf(group)), "story", true);
  }

  /** From now on, the operator only adds and removes groups. */
  void leaveToPlanner() {
    isPlanned = true;
    expect(() -> isPlaced() && cluster.registry().removedGroups().isEmpty(), "the unused groups are not removed");
    cluster.expectDone(LIMIT, () -> cluster.placement(door).setBalancing(true));
  }

  /** Waits until all clients and moves have ended, and checks the history. */
  public void end() {
    isEnding = true;
    expect(() -> busy == 0, END_LIMIT, "clients do not end");
    expect(() -> !isMoving(), END_LIMIT, "moves do not end");
    world.checkLinearizable(history);
  }

  public World world() {
    return world;
  }

  public void advance(int millis) {
    world.advance(Duration.ofMillis(millis));
  }

  public void expect(BooleanSupplier condition, String otherwise) {
    expect(condition, LIMIT, otherwise);
  }

  public void expect(BooleanSupplier condition, Duration limit, String otherwise) {
    long untilNanos = world.nowNanos() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      require(world.nowNanos() < untilNanos, "Progress", "%s within %s: %s", otherwise, limit, shards());
      world.advance(Duration.ofMillis(10));
    }
  }

  /** Runs this beside the scenario, which waits for its end. */
  public void go(Runnable body) {
    busy++;
    world.kernel().go("beside", () -> {
      body.run();
      busy--;
    });
  }

  // Groups

  private List<String> nodesOf(String group) {
    int place = group.equals(Registry.META) ? 0 : Integer.parseInt(group.substring(1));
    int last = REPLICAS * (REPLICAS * (place + 1) < world.nodes().size() ? place + 1 : 1);
    return IntStream.rangeClosed(last - REPLICAS + 1, last).mapToObj(number -> "n" + number).toList();
  }

  void stop(String... groups) {
    for (String group : groups) {
      nodesOf(group).forEach(node -> world.node(node).crash());
    }
  }

  public void start(String... groups) {
    for (String group : groups) {
      nodesOf(group).forEach(node -> world.node(node).start());
    }
  }

  void restart(String... groups) {
    stop(groups);
    start(groups);
  }

  /** The node with this number in each of the groups, from 0. */
  List<Node> oneOfEach(int number, String... groups) {
    return List.of(groups).stream().map(group -> world.node(nodesOf(group).get(number))).toList();
  }

  /** Replaces all values, so that the replicas save new snapshots, and returns the size of the snapshots of these groups. */
  long snapshotBytes(int valueBytes, String... groups) {
    for (int i = 0; i < 3; i++) {
      putAll(valueBytes);
    }
    advance(1000);
    return Stream.of(groups).flatMap(group -> nodesOf(group).stream()).mapToLong(node -> world.node(node).disk().snapshotBytes()).sum();
  }

  /** The node that leads the registry, and thus carries out the moves. */
  Node mover() {
    return world.node(cluster.leader(Registry.META).orElse("n1"));
  }

  // Shards

  /** Tells the operator which groups shall share the shards from now on. */
  void want(String... groups) {
    wanted = List.of(groups);
  }

  /** Waits until these groups share the shards. */
  void use(String... groups) {
    want(groups);
    expect(this::isPlaced, "the shards are not moved");
  }

  boolean isPlaced() {
    return !isMoving() && plan(shards()).isEmpty() && requests().findAny().isEmpty();
  }

  public boolean isMoving() {
    return shards().shards().stream().anyMatch(shard -> shard.move().isPresent());
  }

  public ShardMap shards() {
    return cluster.registry().shards();
  }

  public String groupOf(String key) {
    return shards().shardOf(key.getBytes(StandardCharsets.UTF_8)).group();
  }

  /** Requests the move of every shard to this group. */
  public void moveAll(String group) {
    shards().shards().forEach(shard -> changes().execute(new RegistryCommand.MoveShard(shard.id(), group, false)));
  }

  public ShardAdmin admin() {
    return cluster.shards(door);
  }

  /** Sends a read to this group, whether it serves the key or not. */
  KvResult ask(String group, KvRequest.Read read) {
    GroupReply reply = world.kernel().await(send(group, GroupRequest.Kind.QUERY, KvQuery.CODEC.encode(read)));
    return KvResult.CODEC.decodeTrusted(((GroupReply.Answered) reply).result());
  }

  /** Delivers a command as if it had been delayed, or sent by a mover that was deposed long ago. */
  public void sendLate(String group, KvCommand command) {
    var _ = send(group, GroupRequest.Kind.RECLAIMING_COMMAND, KvCommand.CODEC.encode(command));
  }

  private CompletionStage<GroupReply> send(String group, GroupRequest.Kind kind, byte[] payload) {
    return cluster.groups(door).send(new GroupRequest(group, kind, payload, LIMIT, true));
  }

  private void operate() {
    while (!isEnding) {
      world.kernel().await(Asks.gather(requests().map(changes()::execute)));
      world.advance(OPERATOR_PAUSE);
    }
  }

  private Stream<RegistryCommand> requests() {
    if (!isPlanned) {
      return plan(shards()).entrySet().stream().filter(move -> shards().find(move.getKey()).orElseThrow().move().isEmpty())
          .map(move -> new RegistryCommand.MoveShard(move.getKey(), move.getValue(), false));
    }
    Map<String, GroupEntry> groups = cluster.registry().groups();
    return Stream.concat(wanted.stream().filter(id -> !groups.containsKey(id)).map(this::addition), groups.values().stream()
        .filter(group -> group.takesShards() && !wanted.contains(group.id())).map(group -> new RegistryCommand.RemoveGroup(group.id())));
  }

  /** The moves, by shard, that give the wanted groups equal shares. As few as possible. */
  private Map<String, String> plan(ShardMap map) {
    Map<String, List<String>> byGroup = new TreeMap<>();
    wanted.forEach(group -> byGroup.put(group, new ArrayList<>()));
    for (Shard shard : map.shards()) {
      byGroup.computeIfAbsent(shard.destination(), _ -> new ArrayList<>()).add(shard.id());
    }
    Map<String, String> moves = new TreeMap<>();
    while (true) {
      String least = wanted.stream().min(Comparator.comparingInt(group -> byGroup.get(group).size())).orElseThrow();
      String most = byGroup.keySet().stream().max(Comparator.comparingInt(
          group -> wanted.contains(group) ? byGroup.get(group).size() : byGroup.get(group).isEmpty() ? 0 : Integer.MAX_VALUE)).orElseThrow();
      if (wanted.contains(most) && byGroup.get(most).size() <= byGroup.get(least).size() + 1) {
        return moves;
      }
      String shard = byGroup.get(most).removeLast();
      byGroup.get(least).add(shard);
      moves.put(shard, least);
    }
  }

  // Clients

  public String key(int number) {
    return "%02d".formatted(number);
  }

  public List<String> keys() {
    return IntStream.range(0, shards * keysPerShard).mapToObj(this::key).toList();
  }

  public Client newClient() {
    return new Client();
  }

  void putAll(int valueBytes) {
    forEachKey((client, key) -> client.call(key, new Call.Put(key + "x".repeat(valueBytes))));
  }

  void readAll() {
    forEachKey((client, key) -> client.call(key, new Call.Get()));
  }

  void readAndAppend() {
    forEachKey((client, key) -> {
      client.call(key, new Call.Get());
      client.call(key, new Call.Append("+"));
    });
  }

  /** Each shard has a client of its own. With a single one, a run would spend most of its time waiting for lost messages. */
  private void forEachKey(BiConsumer<Client, String> calls) {
    int[] finished = new int[1];
    IntStream.range(0, shards).forEach(shard -> go(() -> {
      Client client = clientsOfShards.computeIfAbsent(shard, _ -> newClient());
      IntStream.range(0, keysPerShard).forEach(number -> calls.accept(client, key(shard * keysPerShard + number)));
      finished[0]++;
    }));
    expect(() -> finished[0] == shards, "not all keys are served");
  }

  /** Lets one client read each of these keys, and returns how many have an answer after two seconds. The others continue to try. */
  long answeredSoon(List<String> keys) {
    return answeredWithin(SOON, keys);
  }

  long answeredWithin(Duration limit, List<String> keys) {
    int[] answered = new int[1];
    for (String key : keys) {
      go(() -> {
        newClient().call(key, new Call.Get());
        answered[0]++;
      });
    }
    world.kernel().until(() -> answered[0] == keys.size(), limit);
    return answered[0];
  }

  /** Stops the group for a while. Meanwhile, exactly the keys of the other groups can be read. */
  void expectOthersServe(String group) {
    stop(group);
    long others = keys().stream().filter(key -> !groupOf(key).equals(group)).count();
    long answered = answeredSoon(keys());
    require(answered == others, "Contract", "without %s, %d keys should be readable, not %d", group, others, answered);
    start(group);
  }

  /** Starts clients that append to a key of their own until the end. */
  void appendUntilEnd(int count, int longestPauseMillis) {
    RandomGenerator random = world.newRandom();
    for (int i = 0; i < count; i++) {
      String key = key(i % (shards * keysPerShard));
      go(() -> {
        Client client = newClient();
        for (int piece = 0; !isEnding; piece++) {
          client.call(key, new Call.Append(client.number + "." + piece + " "));
          pause(random, longestPauseMillis);
        }
      });
    }
  }

  /** Starts clients that use all keys at random until the end. */
  void useKeysUntilEnd(int count, int longestPauseMillis) {
    RandomGenerator random = world.newRandom();
    List<String> keys = keys();
    for (int i = 0; i < count; i++) {
      go(() -> {
        Client client = newClient();
        for (int piece = 0; !isEnding; piece++) {
          String value = client.number + "." + piece + " ";
          client.call(keys.get(random.nextInt(keys.size())), switch (random.nextInt(20)) {
            case 0 -> new Call.Put(value);
            case 1 -> new Call.Delete();
            case 2, 3, 4, 5, 6, 7, 8 -> new Call.Get();
            default -> new Call.Append(value);
          });
          pause(random, longestPauseMillis);
        }
      });
    }
  }

  /** Starts a client on each data node that may fail. It mostly reads, at times under the leader's lease. */
  void useAllNodesUntilEnd() {
    RandomGenerator random = world.newRandom();
    world.nodes().stream().filter(node -> !node.id().equals(door) && !PeerId.isWitness(node.id())).forEach(node -> go(() -> {
      Client client = newClient();
      while (!isEnding) {
        announceMoves();
        String key = key(random.nextInt(shards * keysPerShard));
        if (node.isUp() && random.nextInt(8) == 0) {
          client.call(node, key, new Call.Put(client.number + "." + client.sequence + " "));
        } else if (node.isUp()) {
          client.tryToRead(node, key);
        }
        pause(random, 40);
      }
    }));
  }

  private void announceMoves() {
    if (wasMoving != isMoving()) {
      wasMoving = !wasMoving;
      world.event("%s", wasMoving ? MOVING : NOT_MOVING);
    }
  }

  /** Starts clients that replace the value of one key until the end, each at the version that it has read. */
  void replaceUntilEnd(int count, String key) {
    RandomGenerator random = world.newRandom();
    for (int i = 0; i < count; i++) {
      go(() -> {
        Client client = newClient();
        long version = 0;
        for (int piece = 0; !isEnding; piece++) {
          client.call(key, new Call.Cas(version, client.number + "." + piece));
          version = client.call(key, new Call.Get()) instanceof Outcome.Found found ? found.version() : 0;
          pause(random, 80);
        }
      });
    }
  }

  /** While no shard moves, clients pause ten times as long. Their calls would take most of the run's time then, and test little. */
  private void pause(RandomGenerator random, int longestMillis) {
    int pauses = 0;
    do {
      advance(1 + random.nextInt(longestMillis));
    } while (++pauses < 10 && !isMoving());
  }

  /** Makes one call after the other, and repeats each until its outcome is known. */
  final class Client {
    private final int number = clients++;
    private long sequence;

    /** Reads once through a node that may fail. A read without an answer has no effect, so the history omits it. */
    private void tryToRead(Node node, String key) {
      int incarnation = node.incarnation();
      long invoked = ++moment;
      KvRequest get = new KvRequest.Get(Key.of(key),
          LeaseReads.areDue(world) ? KvRequest.Consistency.LEASE : KvRequest.Consistency.LINEARIZABLE);
      CompletableFuture<KvReply> reply = cluster.client(node.id()).execute(get).toCompletableFuture();
      while (!reply.isDone() && node.isUp() && node.incarnation() == incarnation) {
        advance(2);
      }
      if (reply.getNow(null) instanceof KvReply.Found || reply.getNow(null) instanceof KvReply.NotFound) {
        history.add(new Operation(number, key, new Call.Get(), KvCalls.outcome(reply.join()), invoked, ++moment));
      }
    }

    Outcome call(String key, Call call) {
      return call(world.node(door), key, call);
    }

    /** Only the first attempt goes through this node, which may fail. */
    private Outcome call(Node first, String key, Call call) {
      SessionStamp stamp = new SessionStamp(new UUID(7, number), sequence++);
      KvRequest request = KvCalls.request(key, call);
      long invoked = ++moment;
      int at = history.size();
      history.add(new Operation(number, key, call, new Outcome.Unknown(), invoked, invoked));
      Outcome outcome = first.id().equals(door) ? new Outcome.Unknown()
          : KvCalls.awaitUnlessCrashed(first, () -> attempt(first.id(), request, stamp));
      while (outcome instanceof Outcome.Unknown || outcome instanceof Outcome.NotApplied) {
        outcome = KvCalls.outcome(world.kernel().await(attempt(door, request, stamp)));
        advance(RETRY_PAUSE_MILLIS);
      }
      history.set(at, new Operation(number, key, call, outcome, invoked, ++moment));
      world.observer().onClient("c" + number, key, call, outcome);
      return outcome;
    }

    private CompletionStage<KvReply> attempt(String node, KvRequest request, SessionStamp stamp) {
      KvClient client = cluster.client(node);
      return request instanceof KvRequest.Write write ? client.execute(write, stamp) : client.execute(request);
    }
  }
}
