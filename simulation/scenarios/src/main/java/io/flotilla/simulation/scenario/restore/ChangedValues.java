package io.flotilla.simulation.scenario.restore;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.check.CheckReply;
import io.flotilla.cluster.check.CheckVerdict;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.files.stream.Draft;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.TamperedMachine;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.FinalChecks;
import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.gateway.TreeClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** In each built-in kind of group, one replica stores one wrong byte. The real check must name that replica and the part. */
public final class ChangedValues {
  private static final String LAW = "Differences are found";
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  /** More than the entries between two snapshots, so the wrong value is spilled. */
  private static final int LATER_WRITES = 35;

  private final FullCluster home;
  private final Shelves shelves;
  private final String faulty;
  private final String door;
  private final List<StateMachine> faultyMachines = new ArrayList<>();

  /** On disk, the faulty replica is compared with one on disk and one in memory. */
  private ChangedValues(World world, boolean isOnDisk) {
    faulty = NODES.get(Math.floorMod(world.seed(), NODES.size()));
    door = NODES.get(Math.floorMod(world.seed() + 1, NODES.size()));
    if (isOnDisk) {
      Stream.of(faulty, door).forEach(node -> world.recordLimits().set(node, 128));
    }
    ClusterSimulation cluster = ClusterSimulation.of(world, NODES.size(), 0).withFaultyMachines(faulty, machine -> {
      faultyMachines.add(machine);
      return new TamperedMachine(machine);
    });
    home = new FullCluster(world, cluster, NODES, false);
    shelves = new Shelves(home);
    home.untilDone(node -> home.files.on(node.id(), service -> {
      service.objects().createBucket(Shelves.BUCKET);
      return true;
    }));
  }

  public static List<Scenario> all() {
    return List.of(new Scenario("CV1", "ChangedValueInMemory", world -> new ChangedValues(world, false).playInMemory()),
        new Scenario("CV2", "ChangedValueOnDisk", world -> new ChangedValues(world, true).playOnDisk()));
  }

  private void playInMemory() {
    changeRecords(0);
    change(TreeClient.GROUP, "znodes", shelves.tree().put(), 0);
    change(Registry.META, "section " + MetaSection.ACCESS.tag(), shelves.names().put(), 0);
  }

  private void playOnDisk() {
    changeRecords(LATER_WRITES);
    long onDisk = faultyMachines.stream().flatMap(machine -> machine.spilling().stream()).filter(records -> records.usage().isOnDisk()).count();
    require(onDisk == 3, FullCluster.PROGRESS, "%d replicas of %s have spilled", onDisk, faulty);
  }

  private void changeRecords(int laterWrites) {
    change(ShardMap.FIRST_GROUP, "keys", shelves.keys().put(), laterWrites);
    change(EtcdGroup.ID, "keys", shelves.etcd().put(), laterWrites);
    change(GroupKinds.firstGroupOf(NamespaceClient.KIND), "objects", this::putMetadata, laterWrites);
  }

  /** The bytes of an object are not in the group. */
  private CompletionStage<?> putMetadata(FullCluster.Started node, String name, String text) {
    return home.files.on(node.id(), service -> {
      try (Draft empty = service.objects().draft(0)) {
        return service.objects().put(new ObjectName(Shelves.BUCKET, name), empty, Optional.empty(),
            new TreeMap<>(Map.of("note", text)), Condition.NONE);
      }
    });
  }

  private void change(String groupId, String part, Shelf.Put put, int laterWrites) {
    home.untilDone(node -> put.send(node, "first", "right"));
    CheckVerdict before = check(groupId);
    require(before.outcome() == CheckVerdict.Outcome.EQUAL, FinalChecks.LAW, "%s: %s", groupId, before);

    home.untilDone(node -> put.send(node, "second", TamperedMachine.VALUE));
    IntStream.range(0, laterWrites).forEach(number -> home.untilDone(node -> put.send(node, "later" + number, "right")));
    CheckVerdict after = check(groupId);
    boolean isNamed = after.minority().equals(List.of(faulty)) && after.text().contains(part);
    require(after.outcome() == CheckVerdict.Outcome.DIFFERENT && isNamed, LAW, "%s of %s differs in %s, but: %s", groupId, faulty, part, after);
  }

  private CheckVerdict check(String groupId) {
    home.world.advance(FullCluster.PAUSE);
    CheckReply reply = home.world.kernel().await(home.cluster.checks(door).run(groupId));
    require(reply instanceof CheckReply.Ended, FullCluster.PROGRESS, "the check of %s gets %s", groupId, reply);
    return ((CheckReply.Ended) reply).verdict();
  }
}
