package io.flotilla.cluster.registry;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.ViewChange;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.codec.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A reader that gets only changes must end with the very registry and view, and the limits depend on the level. */
class RegistryChangeTest {
  private final Random random = new Random(1);
  private final RegistryStateMachine machine = new RegistryStateMachine();
  private final RegistryClient client = new RegistryClient(request ->
      completedFuture(new GroupReply.Answered(machine.query(request.payload()).orElseThrow())));
  private long index;

  @BeforeEach
  void found() {
    machine.useLevel(Level.HIGHEST);
    apply(new RegistryCommand.Found(new TreeMap<>(Map.of("meta", voters(1), "g1", voters(1))), new TreeMap<>()));
    join(1);
  }

  @Test
  void changesLeadToTheSameRegistryAndView() {
    Registry known = whole();
    for (int round = 0; round < 300; round++) {
      while (whole().number() == known.number() || random.nextInt(3) > 0) {
        apply(anyCommand(whole()));
      }
      Registry next = client.readChangeOf(known, Duration.ZERO).toCompletableFuture().join().orElseThrow();

      assertThat(next).isEqualTo(whole());
      assertThat(ViewChange.between(viewOf(known), viewOf(next)).applyTo(viewOf(known))).contains(viewOf(next));
      assertThat(ViewChange.between(ClusterView.EMPTY, viewOf(next)).applyTo(viewOf(known))).contains(viewOf(next));
      known = next;
    }
    Registry before = known;
    join(99);
    assertThat(machine.query(RegistryStateMachine.changeAfter(before.number())).orElseThrow().length)
        .isLessThan(Registry.CODEC.encode(before).length / 10);
  }

  @Test
  void aChangeDoesNotApplyToAnotherViewWithTheSameVersion() {
    ClusterView before = viewOf(whole());
    join(2);
    ClusterView moved = new ClusterView(before.version(), before.members(), new TreeMap<>(Map.of("n1", "other:1")),
        before.shards());

    assertThat(ViewChange.between(before, viewOf(whole())).applyTo(moved)).isEmpty();
  }

  @Test
  void aReaderThatIsFarBehindGetsTheWholeRegistry() {
    Registry old = whole();
    IntStream.range(0, 300).forEach(turn -> apply(new RegistryCommand.SetBalancing(turn % 2 == 0)));

    assertThat(client.readChangeOf(old, Duration.ZERO).toCompletableFuture().join()).contains(whole());
  }

  @Test
  void aRequestBeyondALimitIsRefused() {
    IntStream.rangeClosed(2, Registry.MAX_NODES).forEach(this::join);
    assertThat(join(Registry.MAX_NODES + 1).toString()).contains("250 nodes, which is the maximum");

    machine.useLevel(2);
    IntStream.rangeClosed(2, 512).forEach(this::addGroup);
    assertThat(addGroup(513).toString()).contains("512 groups, which is the maximum");
    machine.useLevel(3);
    IntStream.rangeClosed(513, 1_000).forEach(this::addGroup);
    assertThat(addGroup(1_001).toString()).contains("1000 groups, which is the maximum");
  }

  private RegistryCommand anyCommand(Registry registry) {
    Shard shard = registry.shards().shards().get(random.nextInt(registry.shards().shards().size()));
    String group = "g" + (1 + random.nextInt(6));
    long move = shard.move().map(Shard.Move::number).orElse(0L);
    return switch (random.nextInt(9)) {
      case 0 -> joining(1 + random.nextInt(6));
      case 1 -> new RegistryCommand.AddGroup(group, voters(1), "r" + index, false);
      case 2 -> random.nextBoolean()
          ? new RegistryCommand.RemoveGroup(group)
          : new RegistryCommand.ReplicaRemoved(group, "n1");
      case 3 -> new RegistryCommand.SplitShard(shard.id(), shard.start() + random.nextInt(10));
      case 4 -> new RegistryCommand.MergeShards(shard.id(), registry.shards().next(shard).map(Shard::id).orElse("none"));
      case 5 -> new RegistryCommand.MoveShard(shard.id(), group, random.nextBoolean());
      case 6 -> new RegistryCommand.ShardHandedOver(move);
      case 7 -> new RegistryCommand.MoveEnded(move, 1, Duration.ZERO);
      default -> new RegistryCommand.SetNodeState("n" + (2 + random.nextInt(5)), NodeState.REMOVED);
    };
  }

  private static ClusterView viewOf(Registry registry) {
    SortedMap<String, SortedSet<String>> members = new TreeMap<>();
    registry.groups().forEach((id, group) -> members.put(id, new TreeSet<>(group.replicas().keySet())));
    return new ClusterView(registry.number(), members,
        new TreeMap<>(registry.currentNodes().stream().collect(Collectors.toMap(NodeEntry::id, NodeEntry::address))),
        registry.shards());
  }

  private RegistryReply addGroup(int number) {
    return apply(new RegistryCommand.AddGroup("g" + number, voters(1), "r", false));
  }

  private RegistryReply join(int number) {
    return apply(joining(number));
  }

  private RegistryCommand joining(int number) {
    return new RegistryCommand.JoinNode(new RegistryCommand.RegisterNode("n" + number, "host", number, Optional.empty(),
        "", "f" + index), Level.HIGHEST);
  }

  private static SortedSet<String> voters(int number) {
    return new TreeSet<>(Set.of("n" + number));
  }

  private RegistryReply apply(RegistryCommand command) {
    return RegistryReply.CODEC.decodeTrusted(machine.apply(++index, 0, RegistryCommand.CODEC.encode(command)));
  }

  private Registry whole() {
    return client.read(Duration.ZERO).toCompletableFuture().join().orElseThrow();
  }
}
