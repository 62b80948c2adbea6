package io.flotilla.cluster.check;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.raft.machine.RecordStateMachine;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Each group's {@link LastCheck}, as a section of {@code meta}. A command is answered with the group's new entry. */
@Since(5)
public final class LastChecksMachine
    extends RecordStateMachine<LastChecksMachine.LastChecks, LastChecksMachine.NoteCheck, LastCheck> {
  private static final long BYTES_PER_GROUP = 512;

  @Since(5)
  record LastChecks(SortedMap<String, LastCheck> byGroup) {
    static final RecordCodec<LastChecks> CODEC = RecordCodec.of(LastChecks.class);
  }

  /** Also forgets the groups that were gone when the registry had this number. */
  @Since(5)
  record NoteCheck(String groupId, LastCheck check, long registryNumber, SortedSet<String> groupIds) {
    static final RecordCodec<NoteCheck> CODEC = RecordCodec.of(NoteCheck.class);
  }

  LastChecksMachine() {
    super(new LastChecks(new TreeMap<>()), LastChecks.CODEC, NoteCheck.CODEC, RecordCodec.of(LastCheck.class));
  }

  @Override
  protected RecordStateMachine.Outcome<LastChecks, LastCheck> apply(LastChecks current, NoteCheck note) {
    SortedMap<String, LastCheck> next = new TreeMap<>(current.byGroup);
    next.entrySet().removeIf(known ->
        known.getValue().generation() <= note.registryNumber && !note.groupIds.contains(known.getKey()));
    LastCheck kept = next.merge(note.groupId, note.check, LastCheck::with);
    return new RecordStateMachine.Outcome<>(new LastChecks(next), kept);
  }

  @Override
  protected long sizeBytes(LastChecks current) {
    return BYTES_PER_GROUP * current.byGroup.size();
  }
}
