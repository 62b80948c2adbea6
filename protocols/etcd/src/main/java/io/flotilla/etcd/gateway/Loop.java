package io.flotilla.etcd.gateway;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gateway's actor, which runs one task after another, with its clock. Any thread may add a task. */
final class Loop implements Executor {
  private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

  private final ClientTime time;
  private final GatewayEvents events;
  private final ActorRef<Runnable> actor;

  Loop(NodeContext node, GatewayEvents events) {
    this.time = node.time();
    this.events = events;
    actor = node.spawn(Behaviors.receiveMessage(task -> {
      run(task);
      return Behaviors.same();
    }), "etcd-gateway");
  }

  @Override
  public void execute(Runnable task) {
    actor.tell(task);
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException bug) {
      report(bug);
    }
  }

  /** The same result, but it completes in the actor. */
  <T> CompletionStage<T> adopt(CompletionStage<T> stage) {
    return stage.whenCompleteAsync((_, _) -> { }, this);
  }

  CompletionStage<Void> after(Duration delay) {
    return adopt(time.after(delay));
  }

  long nanos() {
    return time.nanos();
  }

  /** The error for the client. A failure that is no {@link EtcdException} is a bug, and is logged. */
  EtcdError errorOf(Throwable failure) {
    return EtcdError.in(failure).orElseGet(() -> {
      report(failure);
      return EtcdError.BUG;
    });
  }

  /** For work whose errors concern no client. */
  void ignoreErrors(CompletionStage<?> work) {
    var _ = work.handle((_, failure) -> failure == null ? null : errorOf(failure));
  }

  private void report(Throwable bug) {
    LOG.error("A request of an etcd client has failed", bug);
    events.failed(bug);
  }
}
