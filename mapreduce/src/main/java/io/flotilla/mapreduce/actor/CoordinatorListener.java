package io.flotilla.mapreduce.actor;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.MapReduceSettings;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Takes the place of the worker on a witness. It follows the coordinator's announcements, so that the node can forward
 * requests for jobs. It never reports to the coordinator, so it gets no tasks.
 */
public final class CoordinatorListener {
  private enum Silence { INSTANCE }

  private CoordinatorListener() {}

  /** Returns the node's client for jobs, which waits at most {@code maxWait} for a coordinator. */
  public static JobClient start(NodeContext node, MapReduceSettings settings, Duration maxWait) {
    KnownCoordinator known = new KnownCoordinator();
    node.spawn(create(known, Duration.ofMillis(settings.scheduling().suspectMillis())), MapReduceWorker.NAME);
    return new ClusterJobClient(node.time(), known, maxWait);
  }

  private static Behavior<Object> create(KnownCoordinator known, Duration silenceLimit) {
    return Behaviors.withTimers(timers -> Behaviors.receiveMessage(message -> {
      long knownEpoch = known.current().map(KnownCoordinator.CoordinatorRef::epoch).orElse(0L);
      if (message instanceof WorkerProtocol.Announce(var epoch, var node, var coordinator) && epoch >= knownEpoch) {
        known.set(Optional.of(new KnownCoordinator.CoordinatorRef(epoch, node, coordinator)));
        timers.startSingleTimer(Silence.INSTANCE, silenceLimit);
      } else if (message instanceof Silence) {
        known.set(Optional.empty());
      }
      return Behaviors.same();
    }));
  }
}
