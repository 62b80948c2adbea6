package io.flotilla.backup.calls;

import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;

/** The steps that load etcd's keys. */
public interface EtcdCalls extends ImportCalls {
  /** The latest import, and what the store has now. */
  record ImportState(long attempt, String source, String phase, long revision, long keys, long leases,
      long maxPageBytes) {
    public boolean isLoading() {
      return phase.equals("loading");
    }

    /** Clients may have changed the keys since. */
    public boolean hasImported(String wanted) {
      return phase.equals("finished") && source.equals(wanted);
    }

    public boolean isInUse() {
      return !isLoading() && (keys > 0 || leases > 0);
    }

    /** {@code advice} ends the message. */
    public void requireUnused(String advice) {
      if (isInUse()) {
        throw new CommandFailedException("the cluster already has %s and %s of etcd's clients; %s"
            .formatted(Quantities.count(keys, "key"), Quantities.count(leases, "lease"), advice));
      }
    }
  }

  /** Fails if the cluster does not have the service. {@code otherwise} then ends the message, and may be empty. */
  ImportState state(String otherwise) throws IOException;

  /** Closes the store for clients. It must still be as it was seen. */
  ImportState begin(ImportState seen, String source) throws IOException;

  /** Opens the store, and returns its revision, which is at least this one. */
  long finish(long attempt, long items, long revision) throws IOException;
}
