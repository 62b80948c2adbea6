package io.flotilla.cluster.upgrade;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryStateMachine;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The steps that raise a cluster's level. They keep no state, so any node can repeat them at any time. Thread-safe.
 *
 * <ol>
 * <li>Each node reports its highest level.
 * <li>Each node raises the format of its folder, which an older program then refuses.
 * <li>{@code meta} raises its level, unless the registry has changed since step 1. From then on, no older node can join.
 * <li>The other groups are raised.
 * </ol>
 */
public final class Upgrades implements UpgradeAdmin {
  private static final Duration ASK_LIMIT = Duration.ofSeconds(3);
  private static final Target<Upgrader.Command, NodeVersion> UPGRADER = Target.always(Upgrader.NAME, ASK_LIMIT);
  private static final Target<GroupManager.GetOrigin, GroupManager.Origin> MANAGER = Target.always(GroupManager.NAME, ASK_LIMIT);
  /** The steps start again if the registry changes meanwhile, as it does while replicas or shards move. */
  private static final int MAX_ATTEMPTS = 20;

  private final NodeQuestions questions;
  private final RegistryClient meta;
  private final LevelClient levels;
  private final int highestLevel;

  /** @param highestLevel that of this program */
  public Upgrades(NodeQuestions questions, GroupClient groups, int highestLevel) {
    this.highestLevel = highestLevel;
    this.questions = questions;
    this.meta = new RegistryClient(groups);
    this.levels = new LevelClient(groups);
  }

  @Override
  public CompletionStage<Optional<UpgradeStatus>> status() {
    return readRegistry().thenCompose(read -> read.isEmpty() ? CompletableFuture.completedFuture(Optional.empty())
        : versions(read.get()).thenCombine(Asks.gatherById(read.get().groups().keySet(), levels::read),
            (nodes, groups) -> Optional.of(new UpgradeStatus(nodes, groups))));
  }

  @Override
  public CompletionStage<AdminReply> finish() {
    return raiseTo(highestLevel);
  }

  int highestLevel() {
    return highestLevel;
  }

  /** The cluster's level. Empty if {@code meta} has no leader. */
  CompletionStage<Optional<Integer>> readLevel() {
    return levels.read(Registry.META);
  }

  CompletionStage<AdminReply> raiseTo(int wanted) {
    return raiseTo(wanted, 1);
  }

  private CompletionStage<AdminReply> raiseTo(int wanted, int attempt) {
    return RegistryChanges.with(readLevel(), level -> RegistryChanges.with(readRegistry(), registry ->
        level >= wanted ? raiseGroups(registry.groups().keySet(), level) : checkNodes(registry, wanted, attempt)));
  }

  /** Raises {@code meta} even while its registry has no groups. The founders must raise their own folders. */
  CompletionStage<AdminReply> raiseBeforeFounding() {
    return RegistryChanges.with(meta.read(ASK_LIMIT), registry -> checkNodes(registry, highestLevel, 1));
  }

  private CompletionStage<AdminReply> checkNodes(Registry registry, int wanted, int attempt) {
    return versions(registry).thenCompose(nodes -> UpgradeStatus.obstacle(nodes, wanted)
        .map(obstacle -> new AdminReply.Conflict(obstacle).now()).orElseGet(() -> raiseFolders(registry, wanted, attempt)));
  }

  private CompletionStage<AdminReply> raiseFolders(Registry registry, int wanted, int attempt) {
    return Asks.gatherById(nodesOf(registry), node -> ask(node, replyTo -> new Upgrader.RaiseFolder(wanted, replyTo))
        .thenApply(answer -> answer.filter(version -> version.folderLevel() >= wanted)))
        .thenCompose(nodes -> UpgradeStatus.obstacle(nodes, wanted)
            .map(obstacle -> new AdminReply.Conflict(obstacle).now()).orElseGet(() -> raiseMeta(registry, wanted, attempt)));
  }

  /** If the registry has changed, a node of the older version may have joined since the nodes were asked. */
  private CompletionStage<AdminReply> raiseMeta(Registry registry, int wanted, int attempt) {
    byte[] hasChanged = RegistryStateMachine.newerThan(registry.number());
    return levels.raiseUnless(Registry.META, wanted, hasChanged).thenCompose(level -> {
      if (level.isEmpty()) {
        return AdminReply.of(Optional.empty()).now();
      }
      return level.get() >= wanted || attempt < MAX_ATTEMPTS ? raiseTo(wanted, attempt + 1)
          : new AdminReply.Conflict("the nodes and groups keep changing; try again, or run: flotilla balance off").now();
    });
  }

  /** The group {@code meta} must have reached the level already. */
  CompletionStage<AdminReply> raiseGroups(Collection<String> groups, int level) {
    return Asks.gatherById(groups, group -> levels.raise(group, level)).thenApply(raised -> {
      List<String> left = groups.stream().filter(group -> raised.get(group).orElse(0) < level).toList();
      return left.isEmpty() ? new AdminReply.Done()
          : new AdminReply.InProgress(UpgradeStatus.describeWaiting(left, level), "cluster/upgrade");
    });
  }

  /** The registry, once the cluster is founded. */
  CompletionStage<Optional<Registry>> readRegistry() {
    return meta.read(ASK_LIMIT).thenApply(read -> read.filter(registry -> !registry.groups().isEmpty()));
  }

  /** A founder has replicas before it has registered itself. */
  private static SortedSet<String> nodesOf(Registry registry) {
    SortedSet<String> nodes = new TreeSet<>();
    registry.currentNodes().forEach(node -> nodes.add(node.id()));
    registry.groups().values().forEach(group -> nodes.addAll(group.replicas().keySet()));
    return nodes;
  }

  private CompletionStage<SortedMap<String, Optional<NodeVersion>>> versions(Registry registry) {
    return Asks.gatherById(nodesOf(registry), this::versionOf);
  }

  /** A program of level 1 drops the question for its version, but it answers the one for its origin. */
  private CompletionStage<Optional<NodeVersion>> versionOf(String node) {
    CompletionStage<Boolean> runs =
        questions.ask(node, MANAGER, GroupManager.GetOrigin::new).thenApply(NodeAnswer.Answered.class::isInstance);
    return ask(node, Upgrader.GetVersion::new).thenCombine(runs,
        (version, isRunning) -> version.or(() -> isRunning ? Optional.of(NodeVersion.ofFirstLevel(node)) : Optional.empty()));
  }

  /** Another node may answer at the address, if nodes have just moved. */
  private CompletionStage<Optional<NodeVersion>> ask(String node, Function<ActorRef<NodeVersion>, Upgrader.Command> question) {
    return questions.ask(node, UPGRADER, question).thenApply(answer -> answer.ifAnswered().filter(version -> version.node().equals(node)));
  }
}
