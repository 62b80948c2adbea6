package io.flotilla.raft.machine;

import java.util.Optional;

/** Finds the commands that a state machine cannot decode, before they get into its log. Pure and thread-safe. */
@FunctionalInterface
public interface CommandCheck {
  /** Accepts every command. */
  CommandCheck NONE = _ -> Optional.empty();

  /** The reply to a malformed command. Empty if the command may be appended. */
  Optional<byte[]> refusalOf(byte[] command);
}
