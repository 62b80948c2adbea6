package io.flotilla.cluster.machines;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.GroupDeletion;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.NodeHealth;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.raft.machine.StateMachine;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** An application's state machines on one node. Each name is a kind of group, with one group. */
public final class MachineService implements Service {
  /** In a consistency check, the names of the parts that an application offers begin with this. */
  public static final String PARTS_OF_APPLICATION = "application";

  /** Later services of Flotilla take their kinds from here, so that they clash with no application. */
  private static final String RESERVED = "flotilla";
  /** The kinds of ZooKeeper's tree and of the file store's table, which every node has. */
  private static final Set<String> BUILT_IN = Set.of("zk", "files");

  private final NodeContext node;
  private final UUID sessionId;
  private final Set<String> retired;
  private final MachineClient.Guards guards;
  private final Map<String, MachineFactory> kinds = new TreeMap<>();
  private final Map<String, MachineClient> clients = new ConcurrentHashMap<>();

  /** {@code machines} creates the empty machines, by their names. */
  public MachineService(NodeContext node, Map<String, Supplier<? extends StateMachine>> machines) {
    this(node, machines, Set.of(), Long.MAX_VALUE);
  }

  /**
   * The same with more settings.
   *
   * @param retired the machines that only run their existing replicas. Their groups are not created, and may be removed
   * @param maxSessionBytes limits the sessions of callers' stamps in each group
   */
  public MachineService(NodeContext node, Map<String, Supplier<? extends StateMachine>> machines, Set<String> retired, long maxSessionBytes) {
    this.node = node;
    this.retired = Set.copyOf(retired);
    this.guards = new MachineClient.Guards(node::folderLevel, maxSessionBytes);
    RandomGenerator random = node.newRandom();
    sessionId = new UUID(random.nextLong(), random.nextLong());
    machines.forEach((name, machine) -> kinds.put(checked(name),
        (groupId, generation) -> new CopiedMachine(() -> new SessionMachine(name, generation, 1, machine.get(),
            () -> NodeHealth.checksOf(node).suspect(groupId)))));
  }

  /** Returns the name, or throws an {@link IllegalArgumentException} with the rule. */
  public static String checked(String name) {
    if (!isOfApplication(GroupKinds.firstGroupOf(name))) {
      throw new IllegalArgumentException(("machine '%s': a name must be 1 to 27 lower-case letters, digits and hyphens, a letter "
          + "first. It must not be kv, meta, zk or files, or begin with %s").formatted(name, RESERVED));
    }
    return name;
  }

  public static boolean isOfApplication(String groupId) {
    return GroupKinds.isOfService(groupId) && !groupId.startsWith(RESERVED) && !BUILT_IN.contains(GroupKinds.of(groupId));
  }

  /** The client of a machine. This node need not have the machine itself. */
  public MachineClient client(String name) {
    return clients.computeIfAbsent(checked(name), _ ->
        new MachineClient(name, node.groupsForClients(), node.directory(), sessionId, guards));
  }

  /** Removes the group of a machine with its data. See {@link GroupDeletion}. */
  public CompletionStage<AdminReply> deleteGroup(String name) {
    RegistryChanges changes = new RegistryChanges(node.groups(), node.clock());
    return new GroupDeletion(node.system(), node.directory(), node.actors(), new LevelClient(node.groups()), changes)
        .delete(GroupKinds.firstGroupOf(checked(name)));
  }

  @Override
  public Map<String, MachineFactory> kinds() {
    return Map.copyOf(kinds);
  }

  @Override
  public SortedSet<String> wantedGroups() {
    return new TreeSet<>(kinds.keySet().stream().filter(name -> !retired.contains(name)).map(GroupKinds::firstGroupOf).toList());
  }
}
