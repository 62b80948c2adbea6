package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.host.StoredNode;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.salvage.GroupId;
import io.flotilla.kv.salvage.Replica;
import io.flotilla.kv.salvage.Salvage;
import io.flotilla.kv.salvage.Source;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.raft.WatchedMachine;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import io.flotilla.simulation.world.Disk;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Salvages the disks of two of three nodes again and again, while transactions run, shards move and nodes fail. Each
 * transaction appends its own mark to two keys. The result must have each acknowledged one, and no half of any.
 */
public final class SalvageScenario {
  private static final String LAW = "Salvage";
  private static final String DOOR = "n4";
  private static final int GROUPS = 3;
  private static final int CLIENTS = 2;

  private record Write(String mark, List<String> keys) {}

  private final World world;
  private final RandomGenerator random;
  private final ShardStory story;
  private final List<Write> begun = new ArrayList<>();
  private final Set<Write> acknowledged = new HashSet<>();
  private boolean isEnding;

  private SalvageScenario(World world) {
    this.world = world;
    random = world.newRandom();
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 1, GROUPS).config(TransactionStory.CONFIG);
    world.nodes().forEach(Node::start);
    story = new ShardStory(world, cluster, DOOR, GROUPS, 2);
  }

  public static Scenario scenario() {
    return new Scenario("SV1", "Salvage", world -> new SalvageScenario(world).play());
  }

  private void play() {
    IntStream.range(0, CLIENTS).forEach(_ -> story.go(this::write));
    story.go(this::salvage);
    new ShardSwarm(story, random, GROUPS).disturb();
    isEnding = true;
    world.advance(ShardSwarm.LONGEST_FAULT);
    story.end();
    require(!acknowledged.isEmpty(), "Progress", "no transaction is acknowledged");
  }

  /** Late commits leave votes open for longer. */
  private void write() {
    Gate gate = new Gate(story.cluster().groups(DOOR));
    KvClient client = story.cluster().newClient(DOOR, gate);
    while (!isEnding) {
      gate.hold(TransactionStory.COMMITS.and(_ -> random.nextBoolean()));
      Write write = new Write("<" + begun.size() + ">", Stream.generate(this::anyKey).distinct().limit(2).toList());
      begun.add(write);
      KvRequest.Batch batch = new KvRequest.Batch(write.keys.stream().map(key ->
          new KvRequest.Append(Key.of(key), write.mark.getBytes(StandardCharsets.UTF_8), KvRequest.Condition.ALWAYS))
              .toList());
      if (world.kernel().await(client.execute(batch)) instanceof KvReply.BatchApplied) {
        acknowledged.add(write);
      }
      story.advance(random.nextInt(300));
      gate.open();
    }
  }

  private String anyKey() {
    return story.keys().get(random.nextInt(story.keys().size()));
  }

  private void salvage() {
    while (!isEnding) {
      story.advance(random.nextInt(story.isMoving() ? 100 : 600));
      String lost = "n" + (1 + random.nextInt(3));
      try {
        check(valuesWithout(lost));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private Map<String, String> valuesWithout(String lost) throws IOException {
    List<Replica> replicas = new ArrayList<>();
    for (Node node : world.nodes()) {
      if (!node.id().equals(lost)) {
        replicas.addAll(replicasOf(node));
      }
    }
    Salvage salvage = new Salvage(replicas, _ -> { });
    require(salvage.damage().isEmpty() && salvage.undecided().isEmpty(), LAW, "%s %s", salvage.damage(),
        salvage.undecided());
    Map<String, String> values = new TreeMap<>();
    for (Source source : salvage.sources()) {
      require(source.state() == Source.State.CURRENT, LAW, "a majority is left, but it has only %s", source);
      salvage.load(source.group().orElseThrow()).forEachKey(source.range(),
          saved -> values.put(saved.key().toString(), new String(saved.value(), StandardCharsets.UTF_8)));
    }
    return values;
  }

  private static List<Replica> replicasOf(Node node) throws IOException {
    Disk disk = node.disk();
    return StoredNode.decode(node.id(), disk.nodeRecord().read().orElseThrow()).replicas().stream()
        .map(stored -> new Replica(node.id(), new GroupId(stored.groupId(), stored.generation()), stored.peer(), true,
            disk.historyOf(ReplicaSpec.persistenceId(stored.groupId(), stored.peer()), WatchedMachine.HEADER_BYTES)))
                .toList();
  }

  private void check(Map<String, String> values) {
    for (Write write : begun) {
      List<String> marked = write.keys.stream().filter(key -> values.getOrDefault(key, "").contains(write.mark)).toList();
      require(marked.equals(write.keys) || (marked.isEmpty() && !acknowledged.contains(write)), LAW,
          "the salvaged keys have the mark of %s only in %s", write, marked);
    }
  }
}
