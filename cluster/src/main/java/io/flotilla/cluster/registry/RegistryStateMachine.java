package io.flotilla.cluster.registry;

import io.flotilla.cluster.registry.RegistryReply.Reason;
import io.flotilla.codec.Level;
import io.flotilla.codec.MalformedException;
import io.flotilla.raft.machine.RecordStateMachine;
import java.nio.ByteBuffer;

/** The registry as a replicated state machine, for the group {@code meta}. */
public final class RegistryStateMachine extends RecordStateMachine<Registry, RegistryCommand, RegistryReply> {
  public static final String WITNESS_NEEDS_UPGRADE =
      "a witness needs level 2, but the cluster is at level 1; run: flotilla upgrade finish";

  /** Approximate memory of one node or group. */
  private static final long ENTRY_BYTES = 1024;

  public RegistryStateMachine() {
    super(Registry.EMPTY, Registry.CODEC, RegistryCommand.CODEC, RegistryReply.CODEC);
  }

  @Override
  protected Outcome<Registry, RegistryReply> apply(Registry registry, RegistryCommand command) {
    if (command instanceof RegistryCommand.RegisterNode node && level() > Level.FIRST) {
      return tooOld(registry, node.id(), Level.FIRST);
    }
    if (command instanceof RegistryCommand.JoinNode(var node, var highestLevel) && highestLevel < level()) {
      return tooOld(registry, node.id(), highestLevel);
    }
    if (level() == Level.FIRST && Registry.namesWitness(command)) { // A program of level 1 refuses such an id too.
      return registry.refused(Reason.INVALID, "%s", WITNESS_NEEDS_UPGRADE);
    }
    return registry.apply(command);
  }

  private Outcome<Registry, RegistryReply> tooOld(Registry registry, String node, int highestLevel) {
    return registry.refused(Reason.CONFLICT, "the cluster is at level %d, and %s has asked to join at level %d; an older version cannot join",
        level(), node, highestLevel);
  }

  @Override
  protected RegistryReply refuse(MalformedException malformed) {
    return new RegistryReply.Refused(Reason.INVALID, "malformed command: " + malformed.getMessage());
  }

  /** The query for a registry that is newer than the one with this number. An empty query wants any. */
  public static byte[] newerThan(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  @Override
  protected boolean isNews(Registry registry, byte[] query) {
    return query.length < Long.BYTES || registry.number() > ByteBuffer.wrap(query).getLong();
  }

  @Override
  protected long sizeBytes(Registry registry) {
    return ENTRY_BYTES * (registry.nodes().size() + registry.groups().size() + registry.removedGroups().size());
  }
}
