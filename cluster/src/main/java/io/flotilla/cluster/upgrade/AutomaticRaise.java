package io.flotilla.cluster.upgrade;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.host.NodeGate;
import io.flotilla.persistence.FolderLevel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The raises that need no operator: of an old cluster to the floor, and of a new cluster to the highest level. Each node looks at its
 * start whether one is due. It takes the steps of {@link Upgrades} itself, so that it knows the obstacle. Thread-safe.
 *
 * <p>The level of {@code meta} decides, and not that of the folder. A crash may have come between their raises.
 */
public final class AutomaticRaise {
  /** Whether the raise has ended. */
  public enum Attempt { UNFINISHED, FINISHED }

  private static final Logger LOG = LoggerFactory.getLogger(AutomaticRaise.class);
  private static final String NOT_ROLLING =
      ". The raise needs all nodes. For an upgrade without downtime, go back to the former version, and first finish the upgrade to 1.5.0";

  private final Upgrades upgrades;
  private final NodeGate gate;
  private final ClientTime time;
  private final int floor;
  private final boolean foundsWithWitness;
  private volatile List<String> whyNotReady;

  /** @param foundsWithWitness whether {@code meta} must be raised before the cluster can be founded */
  public AutomaticRaise(Upgrades upgrades, NodeGate gate, ClientTime time, int floor, boolean foundsWithWitness) {
    this.upgrades = upgrades;
    this.gate = gate;
    this.time = time;
    this.floor = floor;
    this.foundsWithWitness = foundsWithWitness;
    whyNotReady = gate.folder().level() < floor ? List.of("this node does not know the cluster's level yet") : List.of();
  }

  /** An actor that ends with the raise. */
  public Behavior<Attempt> behavior() {
    return Behaviors.setup(context -> {
      context.getSelf().tell(Attempt.UNFINISHED);
      return Behaviors.receiveMessage(last -> {
        if (last == Attempt.FINISHED) {
          whyNotReady = List.of();
          return Behaviors.stopped();
        }
        CompletionStage<Boolean> attempt = attempt();
        Background.watch("The raise of the cluster's level", attempt);
        context.pipeToSelf(attempt.exceptionally(_ -> false).thenCompose(this::pauseUnless), (next, _) -> next);
        return Behaviors.same();
      });
    });
  }

  /** Empty once the cluster can serve. */
  public List<String> whyNotReady() {
    return whyNotReady;
  }

  private CompletionStage<Attempt> pauseUnless(boolean isFinished) {
    return isFinished ? CompletableFuture.completedFuture(Attempt.FINISHED)
        : time.after(ClientTime.RETRY_PAUSE).thenApply(_ -> Attempt.UNFINISHED);
  }

  /** Returns whether the cluster has its level. */
  private CompletionStage<Boolean> attempt() {
    return upgrades.readLevel().thenCompose(level -> level.map(this::attempt).orElseGet(() -> CompletableFuture.completedFuture(false)));
  }

  private CompletionStage<Boolean> attempt(int level) {
    // A cluster that this version has founded has no older version to go back to.
    boolean isNew = gate.identity().isFounder() && gate.folder().creatorLevel() >= upgrades.highestLevel();
    int wanted = isNew ? upgrades.highestLevel() : floor;
    if (level >= wanted) {
      return CompletableFuture.completedFuture(true);
    }
    String tooLow = "the cluster is at level %d, and must reach level %d".formatted(level, wanted);
    if (whyNotReady.isEmpty() && level < floor) {
      whyNotReady = List.of(tooLow);
    }
    return (isNew && foundsWithWitness ? upgrades.raiseBeforeFounding() : upgrades.raiseTo(wanted)).thenApply(reply -> {
      if (reply instanceof AdminReply.Conflict(var obstacle)) {
        report(tooLow + ": " + obstacle);
      }
      return reply instanceof AdminReply.Done;
    });
  }

  /** A new folder's obstacles are no warning, because its cluster may be just starting. */
  private void report(String obstacle) {
    FolderLevel folder = gate.folder();
    boolean isOld = folder.creatorLevel() < upgrades.highestLevel();
    List<String> reasons = List.of(isOld && folder.level() < floor ? obstacle + NOT_ROLLING : obstacle);
    if (isOld && !reasons.equals(whyNotReady)) {
      LOG.warn("This node does not serve, because {}", reasons.getFirst());
    }
    whyNotReady = reasons;
  }
}
