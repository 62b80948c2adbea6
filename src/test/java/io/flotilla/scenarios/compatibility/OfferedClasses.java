package io.flotilla.scenarios.compatibility;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says which classes are API. Their public nested classes and the types in their signatures are API too. A member is not
 * API if its signature names an internal type, or if only Flotilla's own modules need it.
 */
final class OfferedClasses {
  /** What the README and the guides offer, below {@code io.flotilla}. The imports of the examples count too. */
  private static final List<String> IN_GUIDES = List.of(
      "client.Flotilla", "client.ConditionFailedException", "client.OutcomeUnknownException",
      "kv.client.KvClients", "kv.coordination.CoordinationException",
      "kv.table.Tables", "kv.table.TableException", "kv.register.Registers",
      "raft.machine.StateMachine", "raft.machine.StateParts", "raft.machine.UnknownEntryException",
      "embedded.FlotillaNode", "embedded.MachineException", "junit.FlotillaTest", "junit.TestCluster", "junit.MachineVersion",
      "junit.SharedCluster", "testkit.TestGroup",
      "spring.FlotillaLockRegistry", "spring.FlotillaLockProvider", "spring.FlotillaObservations", "spring.FlotillaAutoConfiguration",
      "persistence.rocksdb.RocksPersistence",
      "simulation.Simulation", "simulation.law.LawBroken", "simulation.serializability.SerializabilityChecker");
  private static final String JOB_API = "io.flotilla.mapreduce.api";

  /** Types that no guide reaches, although a class of the API names them. */
  private static final Pattern INTERNAL = below(
      "raft.(RaftState|RaftAlgorithm|Effect.*)", "raft.actor.(?!RaftClientProtocol.Reply|RaftPeer.Command).*",
      "raft.machine.(Spilling|CommandCheck).*", "cluster.(?!sharding.KeyRange|register.RegisterReply).*",
      "kv.(Claim|Contender|KvQuery|KvResult|ChangesQuery|RowMutated|RowsRead).*", "kv.KvRequest.(MutateRow|ReadRows|DeleteRangeUpTo)",
      "kv.client.KvSettings", "kv.transaction.Resolver", "kv.watch.Watches.*",
      "persistence.(?!SnapshotContent|rocksdb.RocksPersistence).*", "simulation.(world.(Node|World)|raft..*)");

  /** Methods that are public only for Flotilla's own modules, as {@code CLASS#METHOD}. */
  private static final Pattern WIRING = below(
      "persistence.rocksdb.RocksPersistence#(?!get$|failure$).*", "raft.machine.StateMachine#useLevel",
      "raft.machine.UnknownEntryException#.*",
      "kv.KvRequest.*#(firstKey|firstKeyOfAll|keys|valueBytes|bothBranches|boundLeases|checkedRanges|onlyReads|reaches)",
      "kv.(KvClient|coordination.CoordinationClient)#(refuse|awaitTurn)", "kv.coordination.Lease#trustedPartOf",
      "kv.(LeaseId|WatchId|StoredLease.Place)#(sizeBytes|checkUnit|advance|within|withToken)", "kv.KvReply.BatchApplied#readBytes",
      "kv.row.(Mutation|RowFilter)#(bothBranches|stems|selects)");

  /** Sealed types and enums that may get new cases. Programs only pass them in, or their Javadoc asks for a default. */
  private static final Pattern GROWING = below("kv.(KvRequest|KvAnswer|Check|Lifetime).*", "kv.row.Mutation.*",
      "cluster.register.RegisterReply.Reason", "client..*");

  /** The main classes, and the type of the messages of {@code TestGroup.replica}. */
  private static final List<String> ONLY_NAMED = List.of("io.flotilla.node.NodeMain", "io.flotilla.cli.Main",
      "io.flotilla.raft.actor.RaftPeer$Command");
  private static final Pattern IMPORT = Pattern.compile("import (io\\.flotilla[.a-z0-9]+[A-Z]\\w*)");
  private static final Pattern QUOTED_CLASS = Pattern.compile("\"(io\\.flotilla[.\\w$]+)\"");

  private OfferedClasses() {}

  private static Pattern below(String... patterns) {
    return Pattern.compile("io.flotilla.(%s)".formatted(String.join("|", patterns)));
  }

  /** The names of the classes whose members are offered. */
  static List<String> withMembers() throws IOException {
    List<String> names = new ArrayList<>();
    IN_GUIDES.forEach(name -> names.add("io.flotilla." + name));
    ProductClasses.ALL.getPackage(JOB_API).getClasses().stream()
        .filter(type -> !type.isArray() && type.isTopLevelClass()).map(JavaClass::getName).forEach(names::add);
    try (Stream<Path> files = Files.walk(Path.of("examples/src/main"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        names.addAll(findAll(IMPORT, file));
      }
    }
    return names;
  }

  /** The names of the classes that keep only their names, for example because a configuration has them. */
  static List<String> byName() throws IOException {
    List<String> names = new ArrayList<>(ONLY_NAMED);
    names.addAll(findAll(QUOTED_CLASS, Path.of("application.conf")));
    names.addAll(findAll(QUOTED_CLASS, Path.of("persistence/src/main/resources/reference.conf")));
    names.addAll(findAll(QUOTED_CLASS, Path.of("clients/pekko-lease/src/main/resources/reference.conf")));
    return names;
  }

  private static List<String> findAll(Pattern pattern, Path file) throws IOException {
    return pattern.matcher(Files.readString(file)).results().map(found -> found.group(1)).toList();
  }

  static boolean isInternal(String className) {
    return INTERNAL.matcher(className).matches();
  }

  static boolean isWiring(Class<?> type, Method method) {
    return WIRING.matcher(type.getName() + "#" + method.getName()).matches();
  }

  static boolean mayGrow(Class<?> type) {
    return GROWING.matcher(type.getName()).matches();
  }
}
