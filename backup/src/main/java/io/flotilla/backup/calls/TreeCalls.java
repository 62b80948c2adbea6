package io.flotilla.backup.calls;

import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.transfer.ZnodeLimits;
import io.flotilla.zookeeper.tree.Tally;
import java.io.IOException;
import java.util.Optional;

/** The steps that load ZooKeeper's tree. */
public interface TreeCalls extends ImportCalls {
  /** The latest import, and the settings of the node that has answered. */
  record State(long attempt, String phase, Tally loaded, long zxid, Optional<String> whyUsed, ZnodeLimits limits,
      long containerDelayMillis) {
    public boolean isLoading() {
      return phase.equals("loading");
    }

    /** Whether the latest import has finished with these znodes. Clients may have changed them since. */
    public boolean hasImported(Tally znodes) {
      return phase.equals("finished") && loaded.equals(znodes);
    }

    /** {@code advice} ends the message. */
    public void requireUnused(String advice) {
      if (whyUsed.isPresent()) {
        throw new CommandFailedException("the cluster's tree is in use: %s; %s".formatted(whyUsed.get(), advice));
      }
    }
  }

  /** Fails if the cluster has no tree. {@code otherwise} then ends the message, and may be empty. */
  State state(String otherwise) throws IOException;

  /** Closes the tree for sessions, and returns the number of the attempt. */
  long begin() throws IOException;

  /** Opens the tree, and returns its zxid, which is at least this one. */
  long finish(long attempt, Tally sent, long zxid) throws IOException;
}
