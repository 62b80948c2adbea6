package io.flotilla.simulation.scenario.raft;

import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.law.LawBroken;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The law <i>Progress under delay</i>: a slow group applies a command within a few elections and a multiple of the delay.
 *
 * @param delay the longest time of one sync, message, batch of commands or pause
 */
record SlowProgress(Simulation group, Duration delay) {
  static final String LAW = "Progress under delay";

  private static final Duration ELECTIONS = Duration.ofSeconds(10);
  /** An election and a command take about six syncs. The rest is for split votes. */
  private static final int DELAYS = 20;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

  void expectCommand() {
    expectCommandWithin(ELECTIONS.plus(delay.multipliedBy(DELAYS)));
  }

  /** The client retries more slowly than the group works, so that no backlog grows. */
  void expectCommandWithin(Duration bound) {
    long untilNanos = group.world().nowNanos() + bound.toNanos();
    CompletableFuture<Reply> applied = new CompletableFuture<>();
    do {
      LawBroken.require(group.world().nowNanos() < untilNanos, LAW, "with delays of up to %d ms, no command is applied within %s%n%s",
          delay.toMillis(), bound, group.describe());
      group.leader().ifPresent(leader -> group.client().submit(leader, new byte[] {1}).thenAccept(reply -> {
        if (reply instanceof Reply.Applied) {
          applied.complete(reply);
        }
      }));
    } while (!group.until(applied::isDone, RETRY_PAUSE.plus(delay)));
  }
}
