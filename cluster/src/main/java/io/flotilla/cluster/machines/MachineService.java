package io.flotilla.cluster.machines;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.GroupDeletion;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.raft.machine.StateMachine;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** An application's state machines on one node. Each name is a kind of group, with one group. */
public final class MachineService implements Service {
  /** In a consistency check, the names of the parts that an application offers begin with this. */
  public static final String PARTS_OF_APPLICATION = "application";
  /** The version of a machine that names none, and of each new group. */
  public static final int FIRST_VERSION = 1;

  /** Later services of Flotilla take their kinds from here, so that they clash with no application. */
  private static final String RESERVED = "flotilla";
  /** The kinds of ZooKeeper's tree and of the file store's table, which every node has. */
  private static final Set<String> BUILT_IN = Set.of("zk", "files");

  private record ClientKey(String name, int minVersion) {}

  private final NodeContext node;
  private final GroupClient groups;
  private final UUID sessionId;
  private final Set<String> retired;
  private final long maxSessionBytes;
  private final VersionRaiser raiser;
  private final Map<String, MachineFactory> kinds = new TreeMap<>();
  private final Map<ClientKey, MachineClient> clients = new ConcurrentHashMap<>();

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
    this(node, machines, Map.of(), retired, maxSessionBytes);
  }

  /** The same with the versions of the machines' code, by name. The other machines have the first version. */
  public MachineService(NodeContext node, Map<String, Supplier<? extends StateMachine>> machines, Map<String, Integer> versions,
      Set<String> retired, long maxSessionBytes) {
    this.node = node;
    this.groups = node.groupsForClients();
    this.retired = Set.copyOf(retired);
    this.maxSessionBytes = maxSessionBytes;
    RandomGenerator random = node.newRandom();
    sessionId = new UUID(random.nextLong(), random.nextLong());
    Map<String, Integer> codeVersions = new TreeMap<>(versions);
    machines.forEach((name, machine) -> {
      int codeVersion = codeVersions.computeIfAbsent(checked(name), _ -> FIRST_VERSION);
      kinds.put(name, (groupId, generation) -> newReplica(groupId, generation, codeVersion, machine));
    });
    raiser = new VersionRaiser(node, codeVersions);
    raiser.start();
  }

  private StateMachine newReplica(String groupId, long generation, int codeVersion, Supplier<? extends StateMachine> machine) {
    AtomicInteger version = new AtomicInteger(FIRST_VERSION);
    MachineHost host = new MachineHost(codeVersion, () -> node.checks().suspect(groupId),
        next -> version.accumulateAndGet(next, Math::max));
    raiser.onStarted(new VersionRaiser.Started(groupId, generation, version));
    return new CopiedMachine(() -> new SessionMachine(GroupKinds.of(groupId), generation, machine.get(), host));
  }

  /** Returns the name, or throws an {@link IllegalArgumentException} with the rule. */
  public static String checked(String name) {
    if (!isOfApplication(GroupKinds.firstGroupOf(name))) {
      throw new IllegalArgumentException(("machine '%s': a name must be 1 to 27 lower-case letters, digits and hyphens, a letter "
          + "first. It must not be kv, meta, zk or files, or begin with %s").formatted(name, RESERVED));
    }
    return name;
  }

  /** Returns the version, or throws an {@link IllegalArgumentException} with the rule. */
  public static int checkedVersion(String name, int version) {
    if (version < FIRST_VERSION) {
      throw new IllegalArgumentException("machine '%s': version = %d: must be at least 1".formatted(name, version));
    }
    return version;
  }

  public static boolean isOfApplication(String groupId) {
    return GroupKinds.isOfService(groupId) && !groupId.startsWith(RESERVED) && !BUILT_IN.contains(GroupKinds.of(groupId));
  }

  /** The client of a machine. This node need not have the machine itself. */
  public MachineClient client(String name) {
    return client(name, FIRST_VERSION);
  }

  /** A client whose calls are refused while the group is below this version. Each client has a session of its own. */
  public MachineClient client(String name, int minVersion) {
    return clients.computeIfAbsent(new ClientKey(checked(name), checkedVersion(name, minVersion)), _ -> {
      UUID session = new UUID(sessionId.getMostSignificantBits(), sessionId.getLeastSignificantBits() + minVersion);
      GroupClient sender = minVersion == FIRST_VERSION ? groups : newGate(name, minVersion);
      return new MachineClient(name, sender, node.directory(), session, OptionalLong.of(maxSessionBytes));
    });
  }

  /** Waits until the group has at least this version. The reply is the group's version, as four bytes. */
  public CompletionStage<MachineClient.Result> awaitVersion(String name, int minVersion, Duration limit) {
    return newGate(name, minVersion).await(node.time().nanos() + limit.toNanos())
        .thenApply(reply -> client(name).resultOf(reply, new byte[0], limit));
  }

  private VersionGate newGate(String name, int minVersion) {
    return new VersionGate(groups, node.time(), GroupKinds.firstGroupOf(name), minVersion);
  }

  /** Removes the group of a machine with its data. See {@link GroupDeletion}. */
  public CompletionStage<AdminReply> deleteGroup(String name) {
    RegistryChanges changes = new RegistryChanges(node.groups(), node.clock());
    return new GroupDeletion(node.questions(), changes).delete(GroupKinds.firstGroupOf(checked(name)));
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
