package io.flotilla.simulation.raft;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.ReplicaSupervisor;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.World;
import java.io.IOException;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;

/**
 * Fails the run when a replica fails. The replica's group starts it again from its disk, which would hide a bug. A failure is expected only
 * if the disk is full or cannot read, or if the scenario says so.
 */
public final class FailureWatch extends BehaviorInterceptor<ReplicaSupervisor.Command, ReplicaSupervisor.Command> {
  private final PeerId peer;
  private final World world;

  public FailureWatch(PeerId peer, World world) {
    super(ReplicaSupervisor.Command.class);
    this.peer = peer;
    this.world = world;
  }

  @Override
  public Behavior<ReplicaSupervisor.Command> aroundReceive(TypedActorContext<ReplicaSupervisor.Command> context, ReplicaSupervisor.Command message,
      ReceiveTarget<ReplicaSupervisor.Command> target) {
    return target.apply(context, message);
  }

  @Override
  public Behavior<ReplicaSupervisor.Command> aroundSignal(TypedActorContext<ReplicaSupervisor.Command> context, Signal signal,
      SignalTarget<ReplicaSupervisor.Command> target) {
    if (signal instanceof ChildFailed failed && !isExpected(failed.getCause())) {
      world.fail(new LawBroken("Invariants", "%s failed: %s".formatted(peer, GroupWatch.rootOf(failed.getCause()))));
    }
    return target.apply(context, signal);
  }

  /** When the disk refuses a write, the log actor often just stops. Then the peer fails with an {@link IllegalStateException} that has no cause. */
  private boolean isExpected(Throwable cause) {
    Throwable root = GroupWatch.rootOf(cause);
    return root instanceof IOException || root instanceof CorruptedDataException || world.expects(root)
        || (cause.getClass().equals(IllegalStateException.class) && root.equals(cause));
  }
}
