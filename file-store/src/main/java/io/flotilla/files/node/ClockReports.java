package io.flotilla.files.node;

import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Reports this node's clock to the namespace, which needs it for locks and lifecycle rules. One thread uses it. */
public final class ClockReports {
  /** The group's time stands still without a leader. After this time, the namespace's date has caught up. */
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final FileNode node;
  private OptionalLong reportedNanos = OptionalLong.empty();

  public ClockReports(FileNode node) {
    this.node = node;
  }

  public void maybeReport() {
    boolean isDue = reportedNanos.isEmpty() || node.threads().hasPassed(INTERVAL, reportedNanos.getAsLong());
    if (isDue) {
      Set<String> announced = node.namespace().ask(new NamespaceQuery.GetNodes(), NamespaceReply.Nodes.class).nodes().keySet();
      List<String> removed = announced.stream().filter(node.presence()::isRemoved).toList();
      node.namespace().execute(new NamespaceCommand.ReportClock(node.self(), node.platform().wallClock().millis(), removed),
          NamespaceReply.Done.class);
      reportedNanos = OptionalLong.of(node.threads().nanos());
    }
  }
}
