package io.flotilla.cluster.machines;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.codec.Level;
import io.flotilla.codec.Since;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the version of a machine's group to the lowest one that the nodes of its replicas have. The leader's node asks
 * them, because an earlier announcement would be wrong after a rollback. A timer runs only while the leader
 * is below the version of its code.
 */
public final class VersionRaiser {
  @Since(5)
  public record GetCodeVersion(String machine, ActorRef<CodeVersion> replyTo) {}

  /** The version is 0 if the node lacks the machine. */
  @Since(5)
  public record CodeVersion(int version) {}

  /** A replica has started on this node. Its machine keeps {@code version} equal to the group's. */
  record Started(String groupId, long generation, AtomicInteger version) {}

  private enum Look { INSTANCE }

  private static final String NAME = "machine-versions";

  private static final Logger LOG = LoggerFactory.getLogger(VersionRaiser.class);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final Target<GetCodeVersion, CodeVersion> RAISER = Target.since(Level.FLOOR, NAME, LIMIT);
  private static final int UNKNOWN = 0;

  private final NodeContext node;
  private final Map<String, Integer> codeVersions;
  private final Map<String, Started> replicas = new ConcurrentHashMap<>();
  /** By group, the answers that were logged last. */
  private final Map<String, String> logged = new ConcurrentHashMap<>();

  /** {@code codeVersions} has all machines of this node, by name. */
  VersionRaiser(NodeContext node, Map<String, Integer> codeVersions) {
    this.node = node;
    this.codeVersions = Map.copyOf(codeVersions);
  }

  void start() {
    node.spawn(Behaviors.<GetCodeVersion>receiveMessage(question -> {
      question.replyTo().tell(new CodeVersion(codeVersions.getOrDefault(question.machine(), UNKNOWN)));
      return Behaviors.same();
    }), NAME);
    codeVersions.keySet().stream().sorted().map(GroupKinds::firstGroupOf)
        .forEach(groupId -> node.spawn(node.duties().whileLeading(groupId, raising(groupId)), NAME + "-" + groupId));
  }

  void onStarted(Started replica) {
    replicas.put(replica.groupId(), replica);
  }

  /** The duty ends when the group has the version of this node's code. */
  private Behavior<Look> raising(String groupId) {
    return Behaviors.setup(context -> {
      Started replica = replicas.get(groupId);
      if (replica == null || !isBelowCode(replica)) {
        return Behaviors.stopped();
      }
      CompletionStage<Void> look = node.time().after(PAUSE).thenCompose(_ -> look(replica));
      Background.watch("The raise of the version of " + groupId, look);
      context.pipeToSelf(look, (_, _) -> Look.INSTANCE);
      return Behaviors.receiveMessage(_ -> raising(groupId));
    });
  }

  private boolean isBelowCode(Started replica) {
    return replica.version().get() < codeVersions.get(GroupKinds.of(replica.groupId()));
  }

  /** Only a leader's log is sure to have all members. */
  private CompletionStage<Void> look(Started replica) {
    if (!isBelowCode(replica)) {
      return completedFuture(null);
    }
    return node.questions().statusOf(node.self().id(), replica.groupId(), LIMIT).thenCompose(status -> status
        .filter(ReplicaStatus::isLeader).map(leader -> maybeRaise(replica, nodesWithData(leader))).orElse(completedFuture(null)));
  }

  /** The members in the log, and those that the registry is about to add. A witness runs no machine. */
  private List<String> nodesWithData(ReplicaStatus leader) {
    Set<String> planned = node.directory().latest().members().getOrDefault(leader.groupId(), new TreeSet<>());
    return Stream.concat(leader.membership().members().stream().map(PeerId::node), planned.stream())
        .filter(member -> !PeerId.isWitness(member)).distinct().sorted().toList();
  }

  /** A full group must accept the command too. The next look repeats one that is lost or refused. */
  private CompletionStage<Void> maybeRaise(Started replica, List<String> members) {
    String groupId = replica.groupId();
    return Asks.gather(members.stream().map(member -> ask(member, GroupKinds.of(groupId)))).thenCompose(versions -> {
      maybeLog(replica, members, versions);
      int shared = Collections.min(versions);
      if (shared <= replica.version().get()) {
        return completedFuture(null);
      }
      byte[] raise = MachineCommand.CODEC.encode(new MachineCommand.RaiseVersion(replica.generation(), shared));
      return node.groups().send(new GroupRequest(groupId, GroupRequest.Kind.RECLAIMING_COMMAND, raise, LIMIT, true))
          .thenApply(_ -> null);
    });
  }

  /** A silent node may return with any code. */
  private CompletionStage<Integer> ask(String member, String machine) {
    return node.questions().ask(member, RAISER, replyTo -> new GetCodeVersion(machine, replyTo))
        .thenApply(answer -> answer.ifAnswered().map(CodeVersion::version).orElse(UNKNOWN));
  }

  private void maybeLog(Started replica, List<String> members, List<Integer> versions) {
    String answers = IntStream.range(0, members.size())
        .mapToObj(i -> members.get(i) + (versions.get(i) == UNKNOWN ? " reports none" : " has " + versions.get(i)))
        .collect(Collectors.joining(", "));
    if (!answers.equals(logged.put(replica.groupId(), answers))) {
      LOG.info("{} is at version {} of its state machine; {}", replica.groupId(), replica.version(), answers);
    }
  }
}
