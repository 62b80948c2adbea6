package io.flotilla.cluster.machines;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The commands, the query and the replies by which a backup copies an application's machine. */
final class CopyProtocol {
  /** The first byte of these commands and queries. No {@link MachineCommand} and no application's query begins with it. */
  static final byte TAG = -1;

  sealed interface CopyCommand {
    RecordCodec<CopyCommand> CODEC = RecordCodec.of(CopyCommand.class);
  }

  /** Each replica keeps the snapshot of this moment, instead of any earlier one. */
  @Since(3)
  record KeepSnapshot() implements CopyCommand {}

  @Since(3)
  record DropSnapshot(long index) implements CopyCommand {}

  /** After the last page, the machine sees indexes from {@code firstIndex} on, or from above those of the backup. */
  @Since(3)
  record LoadPages(UUID backup, long after, List<byte[]> pages, boolean isLast, long firstIndex) implements CopyCommand {}

  sealed interface CopyQuery {
    RecordCodec<CopyQuery> CODEC = RecordCodec.of(CopyQuery.class);
  }

  @Since(3)
  record ReadPage(long index, int number) implements CopyQuery {}

  @Since(3)
  record GetPosition(UUID backup) implements CopyQuery {}

  sealed interface CopyReply {
    RecordCodec<CopyReply> CODEC = RecordCodec.of(CopyReply.class);
  }

  @Since(3)
  record SnapshotKept(long index) implements CopyReply {}

  /** {@code checksum} is that of all pages, because two replicas may write one state in different ways. */
  @Since(3)
  record SnapshotPage(Optional<byte[]> bytes, long checksum) implements CopyReply {}

  @Since(3)
  record LoadPosition(long pages, boolean isDone) implements CopyReply {}

  @Since(3)
  record CopyRefused(String reason, boolean isTemporary) implements CopyReply {}

  private CopyProtocol() {}
}
