package io.flotilla.node;

import io.flotilla.persistence.FolderLevel;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node until it is stopped or fails permanently. If its disk fails, the node restarts in the same process until the disk works again.
 * This is as safe as a crash, because everything that the node has acknowledged is on the disk. It needs no supervisor.
 */
final class NodeRun {
  /**
   * The reason why a node stopped by itself.
   *
   * @param hadStarted whether its actors were already running
   */
  record Failure(Throwable cause, boolean hadStarted) {}

  private static final Logger LOG = LoggerFactory.getLogger(NodeRun.class);
  private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

  /** After a run of this length, the pause before a restart is the shortest again. */
  private static final Duration STABLE = Duration.ofMinutes(1);


  private final NodeSettings node;
  private final FolderLevel folder;
  private boolean hasStarted;
  private Duration pause = MIN_PAUSE;

  NodeRun(NodeSettings node, FolderLevel folder) {
    this.node = node;
    this.folder = folder;
  }

  /** Runs the node. Returns the reason if it failed permanently, or empty if it was stopped. */
  Optional<String> run() throws InterruptedException {
    while (true) {
      long startedNanos = System.nanoTime();
      Optional<Failure> end = runOnce();
      hasStarted |= end.map(Failure::hadStarted).orElse(false);
      if (end.isEmpty() || !hasStarted || !isOfDisk(end.get().cause())) {
        return end.map(failure -> Failures.describe(failure.cause()));
      }
      boolean wasStable = System.nanoTime() - startedNanos > STABLE.toNanos();
      pause = wasStable ? MIN_PAUSE : pause;
      LOG.error("{} restarts in {} s: {}", node.self().id(), pause.toSeconds(), Failures.describe(end.get().cause()));
      Thread.sleep(pause);
      pause = pause.multipliedBy(2).compareTo(MAX_PAUSE) < 0 ? pause.multipliedBy(2) : MAX_PAUSE;
    }
  }

  /**
   * Ends the process if the actor system does not stop. Otherwise a thread that hangs in a disk operation could keep the old system
   * running next to the new one.
   */
  private Optional<Failure> runOnce() {
    RunningNode running = RunningNode.start(node, folder);
    Optional<Failure> failure = running.end().join();
    if (!running.hasStopped()) {
      LOG.error("{} did not stop within {} s, so the process exits", node.self().id(), RunningNode.STOP_LIMIT.toSeconds());
      ProcessLog.flush();
      Runtime.getRuntime().halt(1);
    }
    return failure;
  }

  /** Whether the disk failed, so that a restart may help. It does not help against damaged data or a port in use. */
  private static boolean isOfDisk(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException) {
        return !(cause instanceof SocketException);
      }
    }
    return false;
  }
}
