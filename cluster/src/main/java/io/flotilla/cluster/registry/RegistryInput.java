package io.flotilla.cluster.registry;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.machine.RecordStateMachine.Outcome;

/**
 * All that the registry's log can hold. Programs may switch over {@link RegistryCommand}, so new commands are added here.
 * Both codecs give a command the same bytes.
 */
public sealed interface RegistryInput permits RegistryCommand, RegistryInput.ReplicaQuarantined {
  RecordCodec<RegistryInput> CODEC = RecordCodec.of(RegistryInput.class);

  /** Reports that a node has quarantined its replica with this number. */
  @Since(5)
  record ReplicaQuarantined(String id, String node, long number) implements RegistryInput {}

  static Outcome<Registry, RegistryReply> apply(Registry registry, RegistryInput input) {
    return switch (input) {
      case RegistryCommand command -> registry.apply(command);
      case ReplicaQuarantined(var id, var node, long number) -> registry.onReplicaQuarantined(id, new PeerId(node, number));
    };
  }
}
