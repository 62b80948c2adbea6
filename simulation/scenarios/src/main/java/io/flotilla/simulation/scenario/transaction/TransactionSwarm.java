package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.transaction.Transactions;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.kv.Bank;
import io.flotilla.simulation.kv.ListHistory;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Random transactions and plain requests, while shards move, nodes fail, and coordinators stop at random steps. */
public final class TransactionSwarm {
  private static final String DOOR = "n4";
  private static final int SHARDS = 3;
  private static final int LONGEST_STOP_MILLIS = 3_000;

  private final World world;
  private final RandomGenerator random;
  private final ShardStory story;
  private final ListHistory history = new ListHistory();
  private final Bank bank;
  private final Map<String, Outcome<Long>> receipts = new TreeMap<>();
  private int transfers;
  private boolean isEnding;

  private TransactionSwarm(World world, int groups) {
    this.world = world;
    random = world.newRandom();
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 1, groups).config(TransactionStory.CONFIG);
    world.nodes().forEach(Node::start);
    story = new ShardStory(world, cluster, DOOR, SHARDS, 2);
    bank = new Bank(story.keys().stream().map(key -> key + "$").toList());
    story.executeAll(IntStream.range(1, groups).mapToObj(i -> new RegistryCommand.MoveShard(story.shards().shards().get(i).id(), "g" + (i + 1), false)));
  }

  public static Scenario scenario() {
    return new Scenario("SWARM6", "Transactions", world -> {
      int groups = 2 + world.random().nextInt(2);
      new TransactionSwarm(world, groups).play(groups);
    });
  }

  private void play(int groups) {
    // Threads that share a client meet in its queue, and the others in the groups.
    List<Gate> gates = Stream.generate(() -> new Gate(story.cluster().groups(DOOR))).limit(2 + random.nextInt(3)).toList();
    List<KvClient> clients = gates.stream().map(gate -> story.cluster().newClient(DOOR, gate)).toList();
    IntStream.range(0, 4 + random.nextInt(3)).map(thread -> thread % gates.size())
        .forEach(own -> story.go(() -> work(gates.get(own), clients.get(own))));
    new ShardSwarm(story, random, groups).maybeWithLocalReplicas().disturb();
    isEnding = true;
    world.advance(ShardSwarm.LONGEST_FAULT);
    story.end();
    KvClient client = story.cluster().client(DOOR);
    TransactionStory.end(story, history, client, story.keys());
    Outcome<Long> sum = story.cluster().transactions(DOOR, client).run(bank::sumByScan);
    require(sum instanceof Outcome.Committed, "Progress", "the last scan ends as %s", sum);
    require(sum.equals(new Outcome.Committed<>(0L)), "Bank", "the last sum is %s", sum);
    receipts.forEach((key, outcome) -> checkReceipt(world.kernel().await(client.get(key)), outcome));
  }

  private static void checkReceipt(KvReply receipt, Outcome<Long> outcome) {
    long applied = receipt instanceof KvReply.Found found ? found.version() : 0;
    boolean fits = outcome instanceof Outcome.OutcomeUnknown ? applied <= 1 : applied == (outcome instanceof Outcome.Committed ? 1 : 0);
    require(fits, "Once only", "a transfer ends as %s, and its receipt is %s", outcome, receipt);
  }

  private void work(Gate gate, KvClient client) {
    Transactions transactions = story.cluster().transactions(DOOR, client);
    while (!isEnding) {
      if (random.nextInt(10) == 0) {
        gate.hold(_ -> random.nextInt(3) == 0);
        world.after(Duration.ofMillis(random.nextInt(LONGEST_STOP_MILLIS)), gate::open);
      }
      switch (random.nextInt(8)) {
        case 0, 1, 4 -> transfer(transactions);
        case 2 -> {
          Outcome<Long> sum = transactions.run(random.nextBoolean() ? bank::sumByGets : bank::sumByScan);
          require(sum instanceof Outcome.Unavailable || sum.equals(new Outcome.Committed<>(0L)), "Bank", "the sum is %s", sum);
        }
        case 3 -> sendTwice(client, history.randomBatch(story.keys(), random));
        default -> send(client, history.randomBatch(story.keys(), random));
      }
      // The clients start at nearly the same moments, so that few transactions have many conflicts.
      story.advance(400 - (int) (TimeUnit.NANOSECONDS.toMillis(world.nowNanos()) % 400) + random.nextInt(4));
    }
  }

  /** The second account differs from run to run. The sum would not show a transfer that is applied twice, but its receipt does. */
  private void transfer(Transactions transactions) {
    String from = anyAccount();
    String receipt = from + transfers++;
    receipts.put(receipt, transactions.run(transaction -> {
      transaction.append(receipt, new byte[1]);
      return bank.transfer(transaction, from, anyAccount());
    }));
  }

  private String anyAccount() {
    return bank.accounts().get(random.nextInt(bank.accounts().size()));
  }

  private void send(KvClient client, KvRequest.Batch batch) {
    history.begin(batch).accept(world.kernel().await(client.execute(batch.operations().size() == 1 ? batch.operations().getFirst() : batch)));
  }

  private void sendTwice(KvClient client, KvRequest.Batch batch) {
    SessionStamp stamp = new SessionStamp(new UUID(random.nextLong(), 0), 0);
    Consumer<KvReply> recorder = history.begin(batch);
    List<KvReply> answers = world.kernel().await(Asks.gather(Stream.of(client, story.cluster().client(DOOR)).map(each -> each.execute(batch, stamp))))
        .stream().filter(KvReply.BatchApplied.class::isInstance).toList();
    if (!answers.isEmpty()) {
      require(batch.onlyReads() || Arrays.equals(KvResult.CODEC.encode(answers.getFirst()), KvResult.CODEC.encode(answers.getLast())), "Once only",
          "two copies get %s", answers);
      recorder.accept(answers.getFirst());
    }
  }
}
