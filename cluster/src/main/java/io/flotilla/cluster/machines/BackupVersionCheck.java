package io.flotilla.cluster.machines;

import io.flotilla.cluster.machines.CopyProtocol.CopyCommand;
import io.flotilla.cluster.machines.CopyProtocol.CopyRefused;
import io.flotilla.cluster.machines.CopyProtocol.CopyReply;
import io.flotilla.cluster.machines.CopyProtocol.LoadPages;
import io.flotilla.raft.machine.CommandCheck;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.util.Optional;

/**
 * Refuses the first page of a backup until the group has the backup's version. Some replicas might lack the code to read
 * it. The commands must be valid {@link CopyCommand}s.
 */
record BackupVersionCheck(int groupVersion, int codeVersion) implements CommandCheck {
  @Override
  public Optional<byte[]> refusalOf(byte[] command) {
    if (!(CopyCommand.CODEC.decodeTrusted(command) instanceof LoadPages load) || load.after() > 0 || load.pages().isEmpty()) {
      return Optional.empty();
    }
    int saved = versionIn(load.pages().getFirst());
    if (saved <= groupVersion) {
      return Optional.empty();
    }
    String reason = "the backup has version %d, but the group is at version %d; start all its nodes with version %d or later"
        .formatted(saved, groupVersion, saved);
    return Optional.of(CopyReply.CODEC.encode(new CopyRefused(reason, saved <= codeVersion)));
  }

  /** See {@link KeptSnapshot} for the page's format. */
  private static int versionIn(byte[] firstPage) {
    try (PushbackInputStream in = new PushbackInputStream(new ByteArrayInputStream(firstPage), Integer.BYTES)) {
      in.skipNBytes(2L * Long.BYTES);
      return MachineHeader.readFrom(in).version();
    } catch (IOException _) {
      return MachineService.FIRST_VERSION; // The load reports the damage.
    }
  }
}
