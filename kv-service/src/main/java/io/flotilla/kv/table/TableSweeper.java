package io.flotilla.kv.table;

import io.flotilla.cluster.Asks;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sweeps each table with a maximum age once a day, while this node leads {@code meta}. The time of the last sweep is in
 * the table's definition, so the next leader continues the schedule. Two sweepers do no harm.
 */
public final class TableSweeper {
  public enum Command { CHECK, CHECKED }

  public static final String NAME = "table-sweeper";

  private static final Logger LOG = LoggerFactory.getLogger(TableSweeper.class);
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(10);
  private static final Duration ASK_LIMIT = Duration.ofSeconds(5);

  private TableSweeper() {}

  /** {@code meta} returns the local replica of {@code meta}. If there is none, messages to it are lost. */
  public static Behavior<Command> create(Tables tables, Supplier<ActorRef<RaftPeer.Command>> meta) {
    return Behaviors.withTimers(timers -> {
      timers.startSingleTimer(Command.CHECK, CHECK_INTERVAL);
      return Behaviors.receive((context, command) -> {
        switch (command) {
          case CHECK -> context.pipeToSelf(sweepIfLeader(context, tables, meta.get()), (_, _) -> Command.CHECKED);
          case CHECKED -> timers.startSingleTimer(Command.CHECK, CHECK_INTERVAL);
        }
        return Behaviors.same();
      });
    });
  }

  private static CompletionStage<Void> sweepIfLeader(ActorContext<Command> context, Tables tables,
      ActorRef<RaftPeer.Command> meta) {
    return Asks.<RaftPeer.Command, ReplicaStatus>ask(context.getSystem(), meta, RaftPeer.GetStatus::new, ASK_LIMIT)
        .thenCompose(status -> status.isLeader() ? tables.list() : CompletableFuture.completedFuture(List.<TableInfo>of()))
        .thenCompose(all -> sweepInTurn(tables, all));
  }

  private static CompletionStage<Void> sweepInTurn(Tables tables, List<TableInfo> all) {
    CompletionStage<Void> swept = CompletableFuture.completedFuture(null);
    for (TableInfo table : all) {
      swept = swept.thenCompose(_ -> tables.sweepIfDue(table.name())).handle((isSwept, failure) -> {
        if (failure != null) {
          LOG.warn("The daily sweep of the table {} has failed, and will be retried: {}", table.name(), failure.getMessage());
        } else if (isSwept) {
          LOG.info("Swept the table {}", table.name());
        }
        return null;
      });
    }
    return swept;
  }
}
