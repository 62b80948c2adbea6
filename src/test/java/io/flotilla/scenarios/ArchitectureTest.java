package io.flotilla.scenarios;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.conditions.ArchConditions.callMethodWhere;
import static com.tngtech.archunit.lang.conditions.ArchConditions.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.node.NodeHealth;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.cluster.node.Quarantines;
import io.flotilla.cluster.planner.Planner;
import io.flotilla.cluster.upgrade.Upgrader;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.work.Pause;
import java.io.FileWriter;
import java.nio.file.Files;

/** Checks that dependencies between modules go in one direction, and that the pure packages depend on no actors, clocks or I/O. */
@AnalyzeClasses(packages = "io.flotilla", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  /** Lists only modules in this build, because a rule for an empty layer would check nothing. */
  @ArchTest
  static final ArchRule MODULES_DEPEND_ONLY_ON_LOWER_ONES = layeredArchitecture().consideringOnlyDependenciesInLayers()
      .layer("cli").definedBy("io.flotilla.cli..")
      .layer("convert").definedBy("io.flotilla.convert..")
      .layer("tls").definedBy("io.flotilla.tls..", "io.flotilla.net..", "io.flotilla.traffic..")
      .layer("node").definedBy("io.flotilla.node..")
      .layer("http-api").definedBy("io.flotilla.http..", "io.flotilla.metrics..")
      .layer("embedded").definedBy("io.flotilla.embedded..")
      .layer("testkit").definedBy("io.flotilla.testkit..")
      .layer("backup").definedBy("io.flotilla.backup..")
      .layer("benchmarks").definedBy("io.flotilla.bench..")
      .layer("cli-support").definedBy("io.flotilla.terminal..", "io.flotilla.signer..")
      .layer("simulation").definedBy("io.flotilla.simulation..")
      .layer("mapreduce").definedBy("io.flotilla.mapreduce..")
      .layer("zookeeper").definedBy("io.flotilla.zookeeper..")
      .layer("etcd").definedBy("io.flotilla.etcd..")
      .layer("s3").definedBy("io.flotilla.s3..")
      .layer("port").definedBy("io.flotilla.port..")
      .layer("file-store").definedBy("io.flotilla.files..")
      .layer("kv-service").definedBy("io.flotilla.kv..")
      .layer("cluster").definedBy("io.flotilla.cluster..")
      .layer("actors").definedBy("io.flotilla.raft..")
      .layer("persistence").definedBy("io.flotilla.persistence..")
      .layer("base").definedBy("io.flotilla.settings..", "io.flotilla.codec..", "io.flotilla.os..", "io.flotilla.text..", "io.flotilla.work..")
      .whereLayer("base").mayNotAccessAnyLayer()
      .whereLayer("cli").mayNotBeAccessedByAnyLayer()
      .whereLayer("convert").mayOnlyBeAccessedByLayers("cli")
      .whereLayer("embedded").mayNotBeAccessedByAnyLayer()
      .whereLayer("testkit").mayNotBeAccessedByAnyLayer()
      .whereLayer("node").mayOnlyBeAccessedByLayers("cli", "embedded")
      .whereLayer("http-api").mayOnlyBeAccessedByLayers("cli", "embedded", "node")
      .whereLayer("backup").mayOnlyBeAccessedByLayers("cli", "node", "http-api", "simulation")
      .whereLayer("benchmarks").mayNotBeAccessedByAnyLayer()
      .whereLayer("cli-support").mayOnlyBeAccessedByLayers("cli", "benchmarks")
      .whereLayer("simulation").mayOnlyBeAccessedByLayers("cli")
      .whereLayer("mapreduce").mayOnlyBeAccessedByLayers("node", "http-api", "simulation")
      .whereLayer("zookeeper").mayOnlyBeAccessedByLayers("cli", "convert", "node", "http-api", "backup", "simulation")
      .whereLayer("etcd").mayOnlyBeAccessedByLayers("cli", "convert", "node", "http-api", "backup", "simulation")
      .whereLayer("s3").mayOnlyBeAccessedByLayers("cli", "node", "http-api")
      .whereLayer("port").mayOnlyBeAccessedByLayers("node", "http-api", "s3", "zookeeper", "etcd", "simulation")
      .whereLayer("file-store").mayOnlyBeAccessedByLayers("cli", "node", "http-api", "backup", "s3", "simulation", "mapreduce")
      .whereLayer("kv-service").mayOnlyBeAccessedByLayers("cli", "convert", "http-api", "backup", "benchmarks", "simulation", "mapreduce",
          "embedded", "node")
      .whereLayer("cluster").mayOnlyBeAccessedByLayers("convert", "http-api", "backup", "simulation", "mapreduce", "kv-service", "embedded",
          "zookeeper", "etcd", "file-store", "s3", "node")
      .whereLayer("actors").mayOnlyBeAccessedByLayers("convert", "http-api", "backup", "simulation", "mapreduce", "kv-service", "cluster", "embedded",
          "zookeeper", "etcd", "file-store", "node", "testkit");

  @ArchTest
  static final ArchRule PACKAGES_HAVE_NO_CYCLES = slices().matching("io.flotilla.(**)").should().beFreeOfCycles();

  /**
   * A service that stores data must be in backups. Name a new state machine here once it has its {@code BackupPart}.
   * The last five describe only their own cluster.
   */
  @ArchTest
  static final ArchRule EACH_STATE_MACHINE_IS_IN_BACKUPS = classes().that().areAssignableTo(StateMachine.class)
      .and().resideOutsideOfPackages("io.flotilla.raft..", "io.flotilla.simulation..", "io.flotilla.bench..",
          "io.flotilla.kv.salvage", "io.flotilla.testkit")
      .should().haveNameMatching(".*\\.(KvState|TreeState|Etcd|Namespace|Copied|Session|AccessState|S3Secrets|Epoch|Quota"
          + "|Application|RegistryState|JobsState|BackupNotes|PartialBackup|LastChecks)Machine");

  @ArchTest
  static final ArchRule NODE_HEALTH_ONLY_JUDGES_HEALTH = methods().that().areDeclaredIn(NodeHealth.class).and().areNotPrivate()
      .should().notBeStatic().andShould().haveRawReturnType(resideInAnyPackage("java..").or(equivalentTo(void.class)))
      .because("a facility of the node is a method of NodeContext");

  @ArchTest
  static final ArchRule NODE_HEALTH_CHANGES_NO_REPLICA = noClasses().that().belongToAnyOf(NodeHealth.class)
      .should().dependOnClassesThat().belongToAnyOf(GroupManager.class, GroupClient.class, Quarantines.class);

  @ArchTest
  static final ArchRule THE_ORDER_OF_BACKUPS_NAMES_NO_SERVICE = classes().that().resideInAPackage("io.flotilla.backup.order")
      .should().onlyDependOnClassesThat(resideInAnyPackage("io.flotilla.backup.order", "java..", "org.slf4j")
          .or(belongToAnyOf(BackupHeader.class, BackupWriter.class, PartRefusal.class, Background.class)))
      .andShould(not(callMethodWhere(target(owner(belongToAnyOf(BackupHeader.class, BackupWriter.class)))
          .and(target(nameMatching("write|with.*|treeZxid|etcdRevision"))))))
      .because("a new service must join backups without a change to this code");

  @ArchTest
  static final ArchRule BACKUPS_KNOW_NO_HTTP_AND_NO_COMMAND_LINE = noClasses().that().resideInAPackage("io.flotilla.backup..")
      .should().dependOnClassesThat().resideInAnyPackage("java.net..", "io.netty..", "picocli..", "me.tongfei..")
      .because("the simulation runs them");

  @ArchTest
  static final ArchRule THE_THIN_CLIENT_NEEDS_ONLY_THE_JDK = noClasses().that().resideInAPackage("io.flotilla.client..")
      .should().dependOnClassesThat().resideOutsideOfPackages("io.flotilla.client..", "java..", "javax.net..",
          "tools.jackson.core..", "shaded.io.flotilla..");

  @ArchTest
  static final ArchRule THE_HTTP_SERVER_KNOWS_NO_ROUTES = noClasses().that().resideInAPackage("io.flotilla.http.server")
      .should().dependOnClassesThat().haveSimpleNameEndingWith("Routes");

  @ArchTest
  static final ArchRule ONLY_THE_CORE_WIRES_A_NODE = noClasses().that().resideOutsideOfPackage("io.flotilla.cluster..")
      .should().callMethodWhere(target(name("create")).and(target(owner(belongToAnyOf(GroupManager.class, Planner.class, Upgrader.class)))))
      .because("real and simulated nodes must share one wiring");

  @ArchTest
  static final ArchRule THE_CONSENSUS_CORE_IS_PURE = noClasses().that().resideInAPackage("io.flotilla.raft")
      .should().dependOnClassesThat().resideInAnyPackage("org.apache.pekko..", "org.slf4j..", "java.io..", "java.net..",
          "java.nio.file..", "java.nio.channels..", "java.util.concurrent..", "io.flotilla.raft.actor..", "io.flotilla.persistence..")
      .orShould().dependOnClassesThat().haveFullyQualifiedName("java.util.Random")
      .orShould().dependOnClassesThat().haveFullyQualifiedName("java.time.Clock")
      .because("equal state and input must give an equal step");

  @ArchTest
  static final ArchRule SCHEDULING_AND_PLACEMENT_ARE_PURE = noClasses().that()
      .resideInAnyPackage("io.flotilla.mapreduce.scheduler", "io.flotilla.cluster.placement")
      .should().dependOnClassesThat().resideInAnyPackage("org.apache.pekko..", "org.slf4j..", "java.io..", "java.net..",
          "java.nio..", "java.util.concurrent..", "java.util.random..", "io.flotilla.mapreduce.actor..", "io.flotilla.raft.actor..")
      .orShould().dependOnClassesThat().haveFullyQualifiedName("java.util.Random")
      .orShould().dependOnClassesThat().haveFullyQualifiedName("java.time.Clock");

  @ArchTest
  static final ArchRule THE_STATES_OF_THE_PROTOCOLS_ARE_PURE = noClasses().that()
      .resideInAnyPackage("io.flotilla.zookeeper.tree", "io.flotilla.zookeeper.wire", "io.flotilla.etcd.store")
      .should().dependOnClassesThat().resideInAnyPackage("org.apache.pekko..", "org.slf4j..", "io.netty..", "java.nio.file..",
          "java.util.concurrent..", "java.util.random..", "io.flotilla.raft.actor..", "io.flotilla.cluster..");

  @ArchTest
  static final ArchRule THE_RULES_OF_THE_GROUP_CLIENT_ARE_PURE = noClasses().that().haveNameMatching(".*\\.client\\.(Delivery|LeaderBelief)")
      .should().dependOnClassesThat().resideInAnyPackage("org.apache.pekko..", "java.time..", "java.util.concurrent..", "java.util.random..");

  @ArchTest
  static final ArchRule THE_STATE_MACHINE_API_DOES_NOT_DEPEND_ON_ACTORS = noClasses().that().resideInAPackage("io.flotilla.raft.machine..")
      .should().dependOnClassesThat().resideInAnyPackage("org.apache.pekko..", "io.flotilla.raft.actor..");

  /**
   * A file that is written or renamed without a sync may be empty after a power cut. The exceptions sync by themselves,
   * or no later start reads their files. {@code AttemptFiles} are empty anyway, and losing one only miscounts an attempt.
   */
  @ArchTest
  static final ArchRule FILES_SURVIVE_A_POWER_CUT = noClasses().that()
      .resideOutsideOfPackages("io.flotilla.bench..", "io.flotilla.junit..", "io.flotilla.simulation..")
      .and().haveNameNotMatching(".*\\.(DurableFiles|FolderSwap|NewBackupFile|FolderStorage|LocalFile|Replay|DiskReserve"
          + "|RecordFolders|RocksRecords|AttemptFiles|JobFiles|JobLog|ProcessGroup|SegmentConnection|SegmentFileWriter|SegmentFolder"
          + "|LocalToken|Browser)(\\$.*)?")
      .should().callMethodWhere(target(owner(belongToAnyOf(Files.class)))
          .and(target(nameMatching("write|writeString|newBufferedWriter|newOutputStream|copy|move"))))
      .orShould().dependOnClassesThat().belongToAnyOf(FileWriter.class)
      .because("DurableFiles syncs a file and its folder");

  /**
   * Actors, state machines and ports share a few threads with Raft's heartbeats. So a sleep there could start an election.
   * The listed code runs on its caller's thread in a command or an application, or on a thread of its own.
   */
  @ArchTest
  static final ArchRule CODE_ON_SHARED_THREADS_NEVER_SLEEPS = noClasses().that()
      .resideOutsideOfPackages("io.flotilla.cli..", "io.flotilla.bench..", "io.flotilla.backup.repository",
          "io.flotilla.client", "io.flotilla.junit", "io.flotilla.testkit..", "io.flotilla.simulation.scenario.files")
      .and().resideOutsideOfPackage("io.flotilla.files.[node|process|round|stream]") // decision 0106
      .and().haveNameNotMatching(".*\\.(NodeRun|TrialLoad|FileService|Callbacks|OpenCalls|StoreCalls|SegmentServer"
          + "|CompactionPass)(\\$.*)?")
      .should().accessTargetWhere(JavaAccess.Predicates.target(nameMatching("sleep|parkNanos|parkUntil")))
      .orShould().dependOnClassesThat().belongToAnyOf(Pause.class);
}
