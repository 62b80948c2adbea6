package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.tree.Attachment;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Renews the sessions whose clients have sent something, many with one command. */
final class Renewals {
  private static final int MAX_PER_COMMAND = 20_000;

  private final TreeCalls tree;
  private final LongSupplier clock;
  private final SequencedSet<Connection> marked = new LinkedHashSet<>();
  private boolean isInProgress;

  Renewals(TreeCalls tree, LongSupplier clock) {
    this.tree = tree;
    this.clock = clock;
  }

  /** The mark outlasts the connection. Otherwise a session could end sooner than its timeout after its last frame. */
  void mark(Connection connection) {
    marked.add(connection);
  }

  boolean hasMarks() {
    return !marked.isEmpty();
  }

  void onTick() {
    if (isInProgress || marked.isEmpty()) {
      return;
    }
    List<Connection> batch = Stream.generate(marked::removeFirst).limit(Math.min(marked.size(), MAX_PER_COMMAND)).toList();
    long sentNanos = clock.getAsLong();
    isInProgress = true;
    TreeCommand renew = new TreeCommand.Renew(batch.stream().map(Connection::attachment).toList());
    // A renewal counts for a third of the timeout from when it was sent. After that, a new one is better than a longer wait.
    Duration limit = batch.stream().map(Connection::timeout).min(Duration::compareTo).orElseThrow().dividedBy(3);
    tree.send(renew, true, limit, outcome -> onOutcome(batch, sentNanos, outcome));
  }

  private void onOutcome(List<Connection> batch, long sentNanos, TreeOutcome outcome) {
    isInProgress = false;
    if (!(outcome instanceof TreeOutcome.Replied(TreeReply.Renewed renewed))) {
      batch.stream().filter(Connection::isOpen).forEach(this::mark);
      return;
    }
    Set<Attachment> lost = new HashSet<>(renewed.lost());
    for (Connection connection : batch) {
      if (lost.contains(connection.attachment())) {
        connection.onSessionLost();
      } else {
        connection.onRenewed(sentNanos);
      }
    }
  }
}
