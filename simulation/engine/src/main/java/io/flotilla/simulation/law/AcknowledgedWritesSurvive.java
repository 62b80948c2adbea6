package io.flotilla.simulation.law;

import io.flotilla.raft.EntryLog;
import io.flotilla.raft.LogEntry;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** If a client was told that its command is applied, every server that commits that index commits this command there. */
public final class AcknowledgedWritesSurvive implements Law {
  private final Map<Long, byte[]> acknowledged = new HashMap<>();
  private final Map<Long, LogEntry> committed = new HashMap<>();

  @Override
  public void acknowledged(long index, byte[] command) {
    acknowledged.put(index, command);
    LogEntry entry = committed.get(index);
    Law.require(entry == null || holds(entry, command),
        "Acknowledged writes survive: a write is acknowledged at index %d, but %s is committed there", index, entry);
  }

  private static boolean holds(LogEntry entry, byte[] payload) {
    return entry instanceof LogEntry.Command command && Arrays.equals(command.payload(), payload);
  }

  @Override
  public void stepped(Stepped stepped) {
    if (stepped.peer().isWitness()) {
      return;   // It has no payloads. CommitmentByLeaders compares its terms.
    }
    EntryLog log = stepped.after().log();
    for (long index = Math.max(stepped.before().commitIndex(), log.baseIndex()) + 1; index <= stepped.after().commitIndex(); index++) {
      committed.putIfAbsent(index, log.entry(index));
      byte[] promised = acknowledged.get(index);
      boolean kept = promised == null || holds(log.entry(index), promised);
      Law.require(kept, "Acknowledged writes survive: a write was acknowledged at index %d, but %s has %s there", index, stepped.peer(),
          log.entry(index));
    }
  }
}
