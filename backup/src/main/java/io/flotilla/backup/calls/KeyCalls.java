package io.flotilla.backup.calls;

import io.flotilla.kv.backup.Outline;
import io.flotilla.kv.backup.Restores;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The steps that restore the keys and the names. {@link Restores} has their rules. */
public interface KeyCalls {
  /** The SHA-256 of the backup whose restore has not ended. Empty as well if the node cannot say, as an older one. */
  Optional<String> unfinished() throws IOException;

  Restores.Begun begin(Outline backup) throws IOException;

  /** Empty unless the cluster is still closed for this backup. */
  Optional<Restores.Begun> resume(Outline backup) throws IOException;

  void load(long id, byte[] keyLines) throws IOException;

  /** Returns the names that the cluster already has with other permissions. */
  List<String> addNames(byte[] lines) throws IOException;

  /** Returns the revision at which the groups continue. */
  long finish(long id, long keys) throws IOException;
}
