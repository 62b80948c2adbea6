package io.flotilla.scenarios.compatibility;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says which classes are API. Their public nested classes and the types in their signatures are API too. */
final class OfferedClasses {
  /** What the README and the guides offer, below {@code io.flotilla}. The imports of the examples count too. */
  private static final List<String> IN_GUIDES = List.of(
      "client.Flotilla", "client.ConditionFailedException", "client.OutcomeUnknownException",
      "kv.client.KvClients", "kv.coordination.CoordinationException", "kv.KvLimits",
      "kv.table.Tables", "kv.table.TableException", "kv.row.TableLimits", "kv.register.Registers",
      "raft.machine.StateMachine", "raft.machine.StateParts", "raft.machine.UnknownEntryException",
      "embedded.FlotillaNode", "embedded.MachineException", "junit.FlotillaTest", "junit.TestCluster", "junit.MachineVersion",
      "junit.SharedCluster", "testkit.TestGroup",
      "spring.FlotillaLockRegistry", "spring.FlotillaLockProvider", "spring.FlotillaObservations", "spring.FlotillaAutoConfiguration",
      "persistence.CorruptedDataException", "persistence.StreamedSnapshot", "persistence.kryo.KryoModule",
      "persistence.kryo.RecordModule", "persistence.kryo.Wire", "persistence.rocksdb.RocksPersistence",
      "simulation.Simulation", "simulation.law.LawBroken", "simulation.linearizability.LinearizabilityChecker",
      "simulation.serializability.SerializabilityChecker");
  /** Deprecated names that programs of the first release use. */
  private static final List<String> FORWARDERS = List.of("kv.router.KvClients", "kv.router.KvKryo", "simulation.LawBroken");
  private static final String JOB_API = "io.flotilla.mapreduce.api";

  /** Internal types that an offered signature names. Only their names stay, and their members may change. */
  private static final Pattern INTERNAL = below(
      "raft.(RaftState|RaftAlgorithm|Effect.*)", "raft.actor.(?!RaftClientProtocol.Reply).*", "raft.machine.Spilling.*",
      "cluster.(ClusterDirectory|client..*|register.RegisterClient|registry.RegistryInput.*)", "kv.(Contender|KvQuery|KvResult|ChangesQuery.*)", "kv.client.KvSettings",
      "kv.row.(TableRules|StoredColumn.*)",
      "kv.transaction.Resolver", "kv.watch.Watches.*", "persistence.(DurableRecord|SnapshotFiles)",
      "simulation.(world.(Node|World)|raft..*)");

  /** Sealed types and enums that may get new cases. Programs only pass them in, or their Javadoc asks for a default. */
  private static final Pattern GROWING = below("kv.(KvRequest|KvAnswer|Check|Lifetime).*", "kv.row.Mutation.*",
      "cluster.register.RegisterReply.Reason", "client..*");

  private static final List<String> MAIN_CLASSES = List.of("io.flotilla.node.NodeMain", "io.flotilla.cli.Main");
  private static final Pattern IMPORT = Pattern.compile("import (io\\.flotilla[.a-z0-9]+[A-Z]\\w*)");
  private static final Pattern QUOTED_CLASS = Pattern.compile("\"(io\\.flotilla[.\\w$]+)\"");

  private OfferedClasses() {}

  private static Pattern below(String... patterns) {
    return Pattern.compile("io.flotilla.(%s)".formatted(String.join("|", patterns)));
  }

  /** The names of the classes whose members are offered. */
  static List<String> withMembers() throws IOException {
    List<String> names = new ArrayList<>();
    Stream.concat(IN_GUIDES.stream(), FORWARDERS.stream()).forEach(name -> names.add("io.flotilla." + name));
    ProductClasses.ALL.getPackage(JOB_API).getClasses().stream()
        .filter(type -> !type.isArray() && type.isTopLevelClass()).map(JavaClass::getName).forEach(names::add);
    try (Stream<Path> files = Files.walk(Path.of("examples/src/main"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        names.addAll(findAll(IMPORT, file));
      }
    }
    return names;
  }

  /** The names of the classes that only a configuration or a command line names. */
  static List<String> byName() throws IOException {
    List<String> names = new ArrayList<>(MAIN_CLASSES);
    names.addAll(findAll(QUOTED_CLASS, Path.of("application.conf")));
    names.addAll(findAll(QUOTED_CLASS, Path.of("persistence/src/main/resources/reference.conf")));
    names.addAll(findAll(QUOTED_CLASS, Path.of("clients/pekko-lease/src/main/resources/reference.conf")));
    return names;
  }

  private static List<String> findAll(Pattern pattern, Path file) throws IOException {
    return pattern.matcher(Files.readString(file)).results().map(found -> found.group(1)).toList();
  }

  static boolean isInternal(Class<?> type) {
    return INTERNAL.matcher(type.getName()).matches();
  }

  static boolean mayGrow(Class<?> type) {
    return GROWING.matcher(type.getName()).matches();
  }
}
