package io.flotilla.simulation.law;

import io.flotilla.raft.LogEntry;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.Role;

/** A witness receives no payload and no content of a snapshot. So it must never campaign. */
public final class EmptyWitness implements Law {
  @Override
  public void stepped(Stepped stepped) {
    if (!stepped.peer().isWitness()) {
      return;
    }
    stepped.received().ifPresent(message ->
        Law.require(!hasContent(message), "Empty witness: %s receives content in %s", stepped.peer(), message));
    Role role = stepped.after().role();
    Law.require(role instanceof Role.Follower, "Empty witness: %s is %s", stepped.peer(), role.label());
  }

  private static boolean hasContent(RaftMessage message) {
    if (message instanceof RaftMessage.AppendEntries append) {
      return append.entries().stream().anyMatch(entry -> entry instanceof LogEntry.Command command && command.payload().length > 0);
    }
    return message instanceof RaftMessage.InstallSnapshot chunk && chunk.data().length > 0;
  }
}
