package io.flotilla.cli.local;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.backup.FoundingRestore;
import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.cli.common.NodesFile;
import io.flotilla.cli.common.Tables;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.node.MachineMemory;
import io.flotilla.node.NodeMain;
import io.flotilla.node.NodeSettings;
import io.flotilla.settings.SettingsReader;
import io.flotilla.terminal.Interruption;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.ZooKeeperSettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code flotilla up}: runs a cluster on this machine, with one JVM for each node. Starts the nodes that are not running yet. */
@Command(name = "up", mixinStandardHelpOptions = true, description = "Starts a cluster on this machine and waits until it is ready.",
    defaultValueProvider = UpVariables.class,
    footer = {"", "If DIR already has a cluster, 'up' continues with its data. It starts only the nodes that are not running, with the same",
      "ports, heap and settings as before. Without --detach, Ctrl-C stops all nodes.",
      "DIR contains nodes.json (the running nodes), cluster.json (all nodes, with ports, heap and settings), conf/ and logs/",
      "with files for each node, and a data folder for each node. A node that was removed from the cluster is not started.",
      "With --files, DIR also has s3-credentials, an AWS credentials file with a key for all buckets.",
      "If a setting fixes the port of a service, the first node gets that port, and the others the next ones.",
      "The nodes admit only each other, and programs that can read remoting.pem in DIR.",
      "The environment variable FLOTILLA_NODE_OPTIONS adds JVM options for the nodes. The variable of a setting, such as",
      "FLOTILLA_ACCESS, counts like -D."})
public final class UpCommand implements Callable<Integer> {
  static final int MAX_NODES = 32;
  private static final int DEFAULT_ZOOKEEPER_PORT = 2181;
  private static final int DEFAULT_ETCD_PORT = 2379;
  private static final Duration LONG = Duration.ofDays(1);

  /** {@code forS3} has the lines that tell how S3 clients connect. */
  private record Ready(List<LocalNode> nodes, List<String> forS3) {}

  @Spec
  private CommandSpec spec;

  @Option(names = "--nodes", paramLabel = "N",
      description = "1 to " + MAX_NODES + " data nodes (default: as many as DIR has, otherwise " + ClusterPlanner.DEFAULT_NODES
          + ", or " + ClusterPlanner.DEFAULT_NODES_WITH_WITNESS + " with --witness)")
  private Integer nodes;

  @Option(names = "--witness", description = "also run a witness, now and at each later start: a node that votes, but stores no data. "
      + "It gets the last of three --zones")
  private boolean witness;

  @Option(names = "--data", defaultValue = ".flotilla", paramLabel = "DIR", description = "data folder (default: ${DEFAULT-VALUE})")
  private Path data;

  @Option(names = "--http-port", paramLabel = "PORT",
      description = "port of the first node; the others use the next ports (default: as before in DIR, otherwise "
          + ClusterPlanner.DEFAULT_HTTP_PORT + ")")
  private Integer httpPort;

  @Option(names = "--zookeeper", description = "also serve ZooKeeper clients, now and at each later start")
  private boolean zookeeper;

  @Option(names = "--zookeeper-port", paramLabel = "PORT",
      description = "like --zookeeper, with this port for the first node and the next ports for the others; 0: off "
          + "(default: as before in DIR, otherwise " + DEFAULT_ZOOKEEPER_PORT + ")")
  private Integer zookeeperPort;

  @Option(names = "--etcd", description = "also serve etcd clients, now and at each later start")
  private boolean etcd;

  @Option(names = "--etcd-port", paramLabel = "PORT",
      description = "like --etcd, with this port for the first node and the next ports for the others; 0: off "
          + "(default: as before in DIR, otherwise " + DEFAULT_ETCD_PORT + ")")
  private Integer etcdPort;

  @Mixin
  private FileOptions files;

  @Mixin
  private FoundingRestore restore;

  @Option(names = "--groups", paramLabel = "N", defaultValue = "1",
      description = "number of Raft groups g1 to gN of a new cluster, in addition to meta; see 'flotilla shards' (default: 1)")
  private int groups;

  @Option(names = "--zones", split = ",", paramLabel = "ZONE", description = "zones that the nodes get in turn (default: as before in DIR, otherwise none)")
  private List<String> zones = List.of();

  @Option(names = "--heap", paramLabel = "SIZE",
      description = "heap of each node that is started, at least 64m (default: as before in DIR, otherwise " + ClusterPlan.DEFAULT_HEAP
          + ", or less on a small machine)")
  private String heap;

  @Option(names = "--rebuild", description = "replace a damaged cluster.json, for the nodes that have data in DIR. "
      + "It recovers the settings; give --http-port, --zones and --heap again")
  private boolean rebuilds;

  @Option(names = "--detach", description = "return once the cluster is ready; 'down' stops it")
  private boolean detach;

  @Option(names = "--json", description = "print the nodes as JSON once ready")
  private boolean json;

  @Option(names = "-D", paramLabel = "KEY=VALUE",
      description = "override a setting (flotilla.… or pekko.…) for the nodes that are started now or later; "
          + "see application.conf")
  private Map<String, String> settings = new LinkedHashMap<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    addVariables();
    validate();
    return Interruption.reaching(this::run);
  }

  private int run() throws IOException, InterruptedException {
    LocalCluster cluster = new LocalCluster(data);
    List<LocalNode> toStop = new ArrayList<>();
    try {
      Ready ready;
      try (FoundingRestore founding = restore) {
        founding.prepare();
        ready = cluster.alone(() -> bringUp(cluster, toStop::add));
      }
      print(ready);
      if (!detach) {
        toStop.clear();
        toStop.addAll(ready.nodes);
        say("Ctrl-C stops all nodes.");
        awaitEnds(cluster, ready.nodes);
      }
      return 0;
    } catch (InterruptedException | ClosedByInterruptException | InterruptedIOException e) {
      Thread.interrupted(); // a ClosedByInterruptException leaves the flag set
      cluster.stop(toStop.stream().filter(LocalNode::isAlive).toList(), this::say);
      throw e;
    }
  }

  private void validate() {
    require(nodes == null || (nodes >= 1 && nodes <= MAX_NODES), "--nodes = %d: must be from 1 to %d", nodes, MAX_NODES);
    require(groups >= 1 && groups <= NodeSettings.MAX_GROUPS, "--groups = %d: must be from 1 to %d", groups, NodeSettings.MAX_GROUPS);
    require(httpPort == null || (httpPort >= 1 && httpPort <= SettingsReader.MAX_PORT - MAX_NODES), "--http-port = %d: must be from 1 to %d",
        httpPort, SettingsReader.MAX_PORT - MAX_NODES);
    require(zookeeperPort == null || (zookeeperPort >= 0 && zookeeperPort <= SettingsReader.MAX_PORT - MAX_NODES),
        "--zookeeper-port = %d: must be from 0 to %d", zookeeperPort, SettingsReader.MAX_PORT - MAX_NODES);
    require(etcdPort == null || (etcdPort >= 0 && etcdPort <= SettingsReader.MAX_PORT - MAX_NODES),
        "--etcd-port = %d: must be from 0 to %d", etcdPort, SettingsReader.MAX_PORT - MAX_NODES);
    files.validate(spec.commandLine(), settings);
    for (String key : settings.keySet()) {
      NodeMain.requireKey(spec.commandLine(), key);
      require(!NodeConfig.isPlanned(key), "-D%s: 'up' sets this key itself, from its other options", key);
      require(!NodeConfig.isHttps(key), "-D%s: nodes of 'up' serve only plain HTTP, on this machine; use 'flotilla node' for HTTPS",
          key);
    }
    require(heap == null || NodeHeap.isValid(heap), "--heap = %s: must be a size of at least %dm, such as 512m", heap, NodeHeap.MIN_MIB);
  }

  /** Options override variables, as for a single node. */
  private void addVariables() {
    UpVariables.warnings().forEach(warning -> say(warning + "."));
    UpVariables.keys().forEach((name, key) -> {
      require(!NodeConfig.isPlanned(key), "%s: 'up' chooses this setting for each node; unset the variable", name);
      require(!NodeConfig.isHttps(key), "%s: nodes of 'up' serve only plain HTTP; unset the variable, or use 'flotilla node'", name);
      settings.putIfAbsent(key, UpVariables.valueOf(key));
    });
  }

  /** Empty if the heap stays as it is. */
  private Optional<String> newHeap(NodeHeap nodeHeap, Optional<ClusterPlan> before) {
    if (heap != null || before.isPresent()) {
      return Optional.ofNullable(heap);
    }
    Optional<String> reduced = nodeHeap.reducedDefault();
    reduced.ifPresent(size -> say("This machine has little memory, so each node gets a heap of %s.".formatted(size)));
    return reduced;
  }

  private void require(boolean holds, String format, Object... values) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), format.formatted(values));
    }
  }

  private Ready bringUp(LocalCluster cluster, Consumer<LocalNode> onStarted) throws IOException, InterruptedException {
    FolderConversion.obstacle(cluster.folder()).ifPresent(obstacle -> {
      throw new CommandFailedException(obstacle);
    });
    Optional<ClusterPlan> before = earlierPlan(cluster.folder()).map(saved -> saved.withoutUnknownSettings(this::say));
    if (before.isEmpty()) {
      cluster.refuseForeignFiles();
    }
    if (restore.isWanted()) {
      closeForRestore(cluster.folder(), before);
    }
    addPort(before, ZooKeeperSettings.PORT, zookeeper || restore.needsTree(), zookeeperPort, DEFAULT_ZOOKEEPER_PORT);
    addPort(before, EtcdSettings.PORT, etcd || restore.needsEtcd(), etcdPort, DEFAULT_ETCD_PORT);
    files.addTo(settings, before);
    List<LocalNode> running = cluster.running();
    running.forEach(node -> say("%s is already running (pid %d, %s)".formatted(node.id(), node.entry().pid(), node.entry().http())));
    SortedSet<String> removed = RemovedNodes.read(cluster.folder());
    ClusterPlan placed = planner().plan(cluster.folder(), before, running, removed);
    NodeHeap nodeHeap = new NodeHeap(MachineMemory.ofThisProcess(), Math.max(1, placed.nodesWithout(removed).size()));
    ClusterPlan plan = placed.with(newHeap(nodeHeap, before), zones, settings);
    nodeHeap.warning(plan.heap()).ifPresent(this::say);
    WitnessRules.check(cluster.folder(), before, plan, removed);
    ClusterCertificate.provide(cluster.folder(), before.orElse(plan), plan, running, this::say);
    checkSettings(cluster.folder(), plan);
    if (settings.containsKey(ZooKeeperSettings.PORT)) {
      Ports.requireFree(Ports.Choice.ZOOKEEPER, cluster.folder(), plan, plan.nodesWithout(removed), running);
    }
    if (settings.containsKey(EtcdSettings.PORT)) {
      Ports.requireFree(Ports.Choice.ETCD, cluster.folder(), plan, plan.nodesWithout(removed), running);
    }
    boolean hasFiles = FileOptions.areOn(plan);
    if (hasFiles) {
      Ports.requireFree(Ports.Choice.S3, cluster.folder(), plan, plan.nodesWithout(removed), running);
    }
    plan.write(cluster.folder());
    RemovedNodes.write(cluster.folder(), removed);
    if (groups != plan.groups() && spec.commandLine().getParseResult().hasMatchedOption("--groups")) {
      say("--groups has no effect, because %s already has a cluster; use 'groups add' or 'groups remove'.".formatted(cluster.folder()));
    }
    if (!running.isEmpty() && (heap != null || httpPort != null || !zones.isEmpty() || !settings.isEmpty())) {
      say("Running nodes keep their ports. The new heap, zones and settings apply to them after a restart.");
    }
    int size = plan.dataNodesWithout(removed).size();
    if (nodes != null && nodes < size) {
      say("%s keeps its %d nodes; use 'nodes drain' to empty one.".formatted(cluster.folder(), size));
    }
    // A node without its folder has either lost its data or was removed. Only the cluster knows which.
    Predicate<ClusterPlan.Node> isAskedFor = node -> node.isWitness() ? witness : nodes != null && nodes == size;
    List<String> inDoubt = !plan.formed() ? List.of() : plan.nodesWithout(removed).stream().filter(isAskedFor.negate())
        .map(ClusterPlan.Node::id).filter(id -> !Files.exists(cluster.folder().resolve(id))).toList();
    List<LocalNode> all = new ClusterStart(cluster, plan, removed, onStarted, spec.commandLine().getErr()).run(running, inDoubt);
    plan.whenFormed().write(cluster.folder());
    requireAccessControl(cluster.folder(), plan, all);
    if (ClosedStart.isSet(plan) && !open(cluster.folder(), plan.whenFormed(), all)) {
      say("The cluster is closed until a restore completes: run 'up --restore' or 'backup restore'.");
      return new Ready(all, List.of());
    }
    return new Ready(all, hasFiles ? new FileStoreStart(cluster.folder(), all, this::say).finish(files.areAskedFor(settings)) : List.of());
  }

  private Optional<ClusterPlan> earlierPlan(Path folder) throws IOException {
    int firstPort = httpPort == null ? ClusterPlanner.DEFAULT_HTTP_PORT : httpPort;
    return rebuilds ? Optional.of(PlanRebuild.of(folder, firstPort, groups, settings)) : ClusterPlan.read(folder);
  }

  private void closeForRestore(Path folder, Optional<ClusterPlan> before) throws IOException {
    if (before.isPresent() && !ClosedStart.isSet(before.get())) {
      throw new CommandFailedException(("%s already has a cluster, and --restore bootstraps a new one. Specify another folder with --data, "
          + "or restore a part with 'backup restore'.").formatted(folder));
    }
    if (before.isEmpty()) {
      settings.put(NodeSettings.AWAIT_RESTORE, "on");
    }
    restore.keepProtection(settings, before.map(ClusterPlan::settings).orElse(Map.of()));
    if (restore.needsFiles()) {
      files.turnOn();
    }
  }

  /** Returns whether a restore has ended. From then on, the nodes start open. */
  private boolean open(Path folder, ClusterPlan plan, List<LocalNode> all) throws IOException, InterruptedException {
    if (restore.isWanted()) {
      restore.run(folder);
    }
    boolean isOpen = new ClosedStart(folder, all).awaitOpening();
    if (isOpen) {
      plan.with(Optional.empty(), List.of(), Map.of(NodeSettings.AWAIT_RESTORE, "off")).write(folder);
    }
    return isOpen;
  }

  /** The plan remembers the port like any other setting. */
  private void addPort(Optional<ClusterPlan> before, String key, boolean isWanted, Integer chosen, int usual) {
    boolean hasPort = before.map(plan -> plan.settings().get(key)).filter(port -> !port.equals("0")).isPresent();
    if (chosen != null) {
      settings.put(key, chosen.toString());
    } else if (isWanted && !hasPort) {
      settings.putIfAbsent(key, Integer.toString(usual));
    }
  }

  private void requireAccessControl(Path folder, ClusterPlan plan, List<LocalNode> all) {
    boolean isWanted = NodeConfig.controlsAccess(folder, plan);
    List<URI> open = isWanted ? Endpoints.ofLocal(all, Duration.ZERO, folder).withoutAccessControl() : List.of();
    if (!open.isEmpty()) {
      throw new CommandFailedException(("Access control is still off at %s: anybody can read and write there. The setting is saved; "
          + "run 'down' and then 'up' to apply it.").formatted(open.stream().map(URI::toString).collect(Collectors.joining(", "))));
    }
  }

  private ClusterPlanner planner() {
    return new ClusterPlanner(Optional.ofNullable(nodes), Optional.ofNullable(httpPort), groups, witness);
  }

  /** Refuses settings that a node would refuse, before they are saved in the plan and before any node starts. */
  private void checkSettings(Path folder, ClusterPlan plan) {
    if (!settings.isEmpty() || !zones.isEmpty()) {
      plan.nodes().forEach(node -> NodeConfig.checked(folder, plan, node));
    }
  }

  private void print(Ready ready) {
    List<LocalNode> all = ready.nodes;
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      out.println(JSON.writeValueAsString(all.stream().map(LocalNode::entry).toList()));
      return;
    }
    Tables table = new Tables("NODE", "PID", "URL");
    all.stream().sorted(Comparator.comparing(LocalNode::id, ClusterPlan.BY_NUMBER))
        .forEach(node -> table.row(node.id(), node.entry().pid(), node.entry().http()));
    table.print(out);
    addressesOf(all, NodesFile.Entry::zookeeper).ifPresent(list -> out.println("ZooKeeper's clients connect to " + list));
    addressesOf(all, NodesFile.Entry::etcd).ifPresent(list -> out.println("etcd's clients connect to " + list));
    ready.forS3.forEach(out::println);
    out.flush();
    say("Open %s in a browser to see the cluster. Each node serves this console.".formatted(all.getFirst().entry().http()));
  }

  /** Empty if no node has the port. */
  private static Optional<String> addressesOf(List<LocalNode> all, Function<NodesFile.Entry, String> address) {
    return all.stream().sorted(Comparator.comparing(LocalNode::id, ClusterPlan.BY_NUMBER)).map(LocalNode::entry)
        .map(address)
        .filter(each -> !each.isEmpty())
        .reduce((earlier, next) -> earlier + "," + next);
  }

  /** Reports each node that ends, until the last one has ended. */
  private void awaitEnds(LocalCluster cluster, List<LocalNode> all) throws InterruptedException {
    List<LocalNode> alive = new ArrayList<>(all);
    while (!alive.isEmpty()) {
      LocalCluster.awaitAnyEnd(alive, LONG);
      alive.removeIf(node -> {
        boolean ended = !node.isAlive();
        if (ended) {
          say("%s exited; its log is %s".formatted(node.id(), LocalNode.logFile(cluster.folder(), node.id())));
        }
        return ended;
      });
    }
  }

  private void say(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }
}
