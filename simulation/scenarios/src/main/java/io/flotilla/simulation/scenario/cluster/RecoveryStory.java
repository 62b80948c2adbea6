package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.recovery.RecoveryReply;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.transaction.Transactions;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.kv.Bank;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Support for scenarios of {@code recover}. The groups meta, g1 and g2 begin on all nodes, which are in the zones a, b and c in turn.
 * At the end, every acknowledged write must be there.
 */
final class RecoveryStory {
  static final List<String> ALL_GROUPS = List.of("g1", "g2", Registry.META);
  private static final Duration LIMIT = Duration.ofMinutes(2);
  /** One account is in g1, and one in g2. */
  private static final Bank BANK = new Bank(List.of("00$", "01$"));

  final World world;
  final RandomGenerator random;
  final ClusterSimulation cluster;
  final ShardStory store;
  /** Half of the nodes, chosen by the seed. Of six nodes, the first two are a zone. */
  final List<String> lost;
  /** The other half. Clients use the first of them, and the operator the last. */
  final List<String> survivors;
  private final Map<String, Outcome<Long>> receipts = new TreeMap<>();
  private int writes;
  private boolean isEnding;

  RecoveryStory(World world, int nodes) {
    this.world = world;
    random = world.newRandom();
    cluster = ClusterSimulation.of(world, nodes, 0, 2).zones("a", "b", "c").config(
        "flotilla { cluster { balance = off, replication-factor = %s }, kv.shards = 1, raft.snapshot-after-entries = 30 }".formatted(nodes));
    List<Integer> numbers = IntStream.rangeClosed(1, nodes).boxed().collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(numbers, random);
    int lostZone = numbers.getFirst() % 3;
    List<String> ids = numbers.stream().sorted(Comparator.comparing(number -> number % 3 != lostZone)).map(number -> "n" + number).toList();
    lost = ids.subList(0, nodes / 2);
    survivors = ids.subList(nodes / 2, nodes);
    world.nodes().forEach(Node::start);
    store = new ShardStory(world, cluster, door(), 2, 1);
    store.expect(() -> ALL_GROUPS.stream().allMatch(group -> cluster.levels().of(group) == Level.HIGHEST), "the cluster is not raised");
    store.executeAll(Stream.of(new RegistryCommand.MoveShard(store.shards().shards().getLast().id(), "g2", true)));
    store.expect(() -> !store.isMoving(), "the first move does not end");
  }

  static Scenario of(String id, String title, int nodes, Consumer<RecoveryStory> play) {
    return new Scenario(id, title, world -> {
      RecoveryStory story = new RecoveryStory(world, nodes);
      play.accept(story);
      story.end();
    });
  }

  String door() {
    return survivors.getFirst();
  }

  GroupEntry group(String id) {
    return cluster.registry().groups().get(id);
  }

  <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  List<String> allNodes() {
    return Stream.concat(lost.stream(), survivors.stream()).toList();
  }

  // Clients

  /** Writes a new key to each of the two groups. */
  void write() {
    store.keys().forEach(prefix -> cluster.put(door(), prefix + "/" + writes++, "value"));
  }

  /** Moves money between the two groups until the end. Each transfer also writes a receipt. */
  void transferUntilEnd() {
    Transactions transactions = cluster.transactions(door(), cluster.client(door()));
    store.go(() -> {
      while (!isEnding) {
        String receipt = anyOf(BANK.accounts()) + receipts.size();
        receipts.put(receipt, transactions.run(transaction -> {
          transaction.append(receipt, new byte[1]);
          return BANK.transfer(transaction, BANK.accounts().getFirst(), BANK.accounts().getLast());
        }));
        store.advance(random.nextInt(random.nextBoolean() ? 10 : 600));
      }
    });
  }

  void end() {
    isEnding = true;
    write();
    store.end();
    cluster.expectAllWrites(door(), LIMIT);
    store.expect(cluster.votes()::isSettled, "a transaction is not finished");
    Outcome<Long> sum = cluster.transactions(door(), cluster.client(door())).run(BANK::sumByGets);
    require(sum.equals(new Outcome.Committed<>(0L)), "Bank", "the last sum is %s", sum);
    receipts.forEach((key, outcome) -> {
      KvReply receipt = world.kernel().await(cluster.client(door()).get(key));
      boolean isThere = receipt instanceof KvReply.Found found && found.version() == 1;
      require(isThere || !(outcome instanceof Outcome.Committed), "Acknowledged writes", "the receipt %s is %s", key, receipt);
    });
  }

  // Faults

  void crash(List<String> nodes) {
    nodes.stream().map(world::node).filter(Node::isUp).forEach(Node::crash);
  }

  void start(List<String> nodes) {
    nodes.stream().map(world::node).filter(node -> !node.isUp()).forEach(Node::start);
  }

  /** The lost half crashes, or goes on behind a partition. */
  void loseHalf() {
    if (random.nextBoolean()) {
      crash(lost);
      return;
    }
    lost.stream().map(world::node).forEach(there -> survivors.stream().map(world::node).forEach(here -> {
      world.network().cut(here, there);
      world.network().cut(there, here);
    }));
  }

  void bringBack() {
    world.network().heal();
    start(lost);
  }

  // The operator

  /** Pins the group to these voters. Does not wait for the change. */
  void beginChange(String groupId, List<String> voters) {
    cluster.expectDone(LIMIT, () -> store.changes().execute(new RegistryCommand.SetMembers(groupId, Members.ofVoters(voters))));
  }

  void pin(String groupId, List<String> voters) {
    beginChange(groupId, voters);
    store.expect(() -> group(groupId).settled() && group(groupId).departing().isEmpty(), groupId + " does not change");
  }

  CompletableFuture<RecoveryReply> request(List<String> names) {
    return cluster.recovery(survivors.getLast()).recover(new TreeSet<>(names)).toCompletableFuture();
  }

  /** Begins a recovery, and returns just after one of its steps, which the seed chooses. */
  CompletableFuture<RecoveryReply> recoverUpToAnyStep() {
    long startNanos = world.nowNanos();
    CompletableFuture<RecoveryReply> reply = request(lost);
    List<BooleanSupplier> steps = List.of(
        () -> true,
        () -> world.nowNanos() - startNanos > Duration.ofSeconds(2).toNanos(), // the named nodes have not answered
        () -> cluster.leader(Registry.META).isPresent(),
        () -> cluster.registry().nodes().get(lost.getFirst()).state() == NodeState.LOST,
        () -> group(Registry.META).settled(),
        () -> cluster.leader("g1").isPresent(),
        reply::isDone);
    steps.subList(0, 1 + random.nextInt(steps.size())).forEach(step -> world.kernel().until(() -> reply.isDone() || step.getAsBoolean(), LIMIT));
    store.advance(random.nextInt(10));
    return reply;
  }

  RecoveryReply.Finished recover(List<String> names) {
    RecoveryReply reply = world.kernel().await(request(names));
    require(reply instanceof RecoveryReply.Finished, "Progress", "the recovery without %s ends as %s", names, reply);
    return (RecoveryReply.Finished) reply;
  }

  void expectRecovery(List<String> names, List<String> recovered, List<String> unrecoverable) {
    RecoveryReply.Finished reply = recover(names);
    require(reply.equals(new RecoveryReply.Finished(recovered, unrecoverable)), "Contract",
        "%s should be recovered, and %s unrecoverable: %s", recovered, unrecoverable, reply);
  }

  void expectOnSurvivors() {
    ALL_GROUPS.stream().map(this::group).forEach(group -> require(group.settled() && group.inForce().equals(Members.ofVoters(survivors)),
        "Contract", "only %s should be left in %s", survivors, group));
  }

  /** Turns the balance on, and waits until each group is on all nodes again. */
  void expectGrowth() {
    cluster.expectDone(LIMIT, () -> cluster.placement(door()).setBalancing(true));
    store.expect(() -> ALL_GROUPS.stream().map(this::group).allMatch(group -> group.settled() && group.inForce().voters().containsAll(allNodes())),
        "the groups do not grow");
  }
}
