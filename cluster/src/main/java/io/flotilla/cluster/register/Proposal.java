package io.flotilla.cluster.register;

import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;

/** The content that an attempt asks the acceptors to accept, and the reply once a quorum has done so. */
record Proposal(RegisterContent content, RegisterReply reply, boolean isWrite) {
  /**
   * Applies a request to the latest content. Pure.
   *
   * @param writes the request's earlier attempts that have sent a write, with their replies. Another proposer may have
   *     completed one of them
   * @param leastVersion the lowest version that a put may give
   */
  static Proposal of(RegisterRequest request, RegisterContent latest, Ballot ballot,
      NavigableMap<Ballot, RegisterReply> writes, long leastVersion) {
    Optional<Ballot> completed = latest.marks().stream().filter(writes::containsKey).findFirst();
    if (completed.isPresent()) {
      return unchanged(latest, writes.get(completed.get()));
    }
    if (!writes.isEmpty() && !writes.firstKey().isAbove(latest.forgotten())) {
      return unchanged(latest, new RegisterReply.OutcomeUnknown());
    }
    return switch (request) {
      case RegisterRequest.Get _ -> unchanged(latest, read(latest));
      case RegisterRequest.Put put -> mismatch(latest, put.ifVersion()).orElseGet(() -> {
        long version = Math.max(latest.version() + 1, leastVersion);
        return new Proposal(latest.withValue(version, put.value(), ballot), new RegisterReply.Written(version), true);
      });
      case RegisterRequest.Delete delete -> mismatch(latest, delete.ifVersion()).orElseGet(() -> latest.hasValue()
          ? new Proposal(latest.deleted(ballot), new RegisterReply.Deleted(true), true)
          : unchanged(latest, new RegisterReply.Deleted(false)));
    };
  }

  /** Copies the value, because the content may be that in the table of this node's acceptor. */
  static RegisterReply read(RegisterContent content) {
    return content.hasValue() ? new RegisterReply.Found(content.value().clone(), content.version()) : new RegisterReply.NotFound();
  }

  private static Optional<Proposal> mismatch(RegisterContent latest, OptionalLong ifVersion) {
    return ifVersion.orElse(latest.version()) == latest.version() ? Optional.empty()
        : Optional.of(unchanged(latest, new RegisterReply.VersionMismatch(latest.version())));
  }

  private static Proposal unchanged(RegisterContent latest, RegisterReply reply) {
    return new Proposal(latest, reply, false);
  }
}
