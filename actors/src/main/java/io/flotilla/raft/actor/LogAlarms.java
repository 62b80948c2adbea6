package io.flotilla.raft.actor;

import io.flotilla.raft.Effect;
import org.slf4j.Logger;

/** Explains the core's alarms about lost and contradicted logs, and requests the quarantines. */
final class LogAlarms {
  private LogAlarms() {}

  static void raise(Effect.LogAlarm alarm, ReplicaSpec replica, Logger log) {
    switch (alarm) {
      case Effect.LogContradicted found -> {
        log.error("{} stops: it has committed entry {} in term {}, but its leader {} has entry {} in term {}", replica,
            found.committedIndex(), found.committedTerm(), found.leaderId(), found.index(), found.term());
        replica.quarantine().request(replica.groupId(), replica.self(),
            "the leader %s contradicts its committed entry %d, so it may have the only copy of some writes"
                .formatted(found.leaderId().node(), found.committedIndex()));
      }
      case Effect.LogLost(var follower, var matchIndex) ->
          log.error("{}: {} has lost its log: it lacks entry {}, which it had acknowledged. Its data folder may be an older copy",
              replica, follower, matchIndex);
      case Effect.QuarantineFollower(var follower, var matchIndex) -> replica.quarantine().request(replica.groupId(), follower,
          "it has lost its log, which it had acknowledged up to entry " + matchIndex);
      case Effect.LogResent(var follower) ->
          log.error("{} sends {} the lost log again. A quarantine needs a majority without that replica, and a finished upgrade",
              replica, follower);
    }
  }
}
