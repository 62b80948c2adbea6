package io.flotilla.cluster.registry;

import io.flotilla.cluster.registry.RegistryReply.Reason;
import io.flotilla.codec.Level;
import io.flotilla.codec.MalformedException;
import io.flotilla.raft.machine.RecordStateMachine;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The registry as a replicated state machine, for the group {@code meta}. */
public final class RegistryStateMachine extends RecordStateMachine<Registry, RegistryInput, RegistryReply> {

  /** Approximate memory of one node or group. */
  private static final long ENTRY_BYTES = 1024;

  /** From this level on, a cluster may have more groups, and its nodes have a limit. */
  private static final int LEVEL_OF_LIMITS = 3;

  private final RecentRegistries recent = new RecentRegistries();

  public RegistryStateMachine() {
    super(Registry.EMPTY, Registry.CODEC, RegistryInput.CODEC, RegistryReply.CODEC);
  }

  @Override
  protected Outcome<Registry, RegistryReply> apply(Registry registry, RegistryInput command) {
    if (command instanceof RegistryCommand.RegisterNode node && level() > Level.FIRST) {
      return tooOld(registry, node.id(), Level.FIRST);
    }
    if (command instanceof RegistryCommand.JoinNode(var node, var highestLevel) && highestLevel < level()) {
      return tooOld(registry, node.id(), highestLevel);
    }
    // A program of level 1 refuses such an id too.
    if (level() == Level.FIRST && command instanceof RegistryCommand first && Registry.namesWitness(first)) {
      return registry.refused(Reason.INVALID, "a witness needs level 2, but the cluster is at level 1");
    }
    recent.add(registry);
    Outcome<Registry, RegistryReply> outcome = RegistryInput.apply(registry, command);
    return refusalOfGrowth(registry, outcome.next()).orElse(outcome);
  }

  /** The registry itself does not know the level. */
  private Optional<Outcome<Registry, RegistryReply>> refusalOfGrowth(Registry before, Registry after) {
    if (level() < LEVEL_OF_LIMITS) {
      boolean hasTooManyGroups = before.groups().size() > Registry.MAX_FIRST_GROUPS
          && after.groups().size() > before.groups().size();
      return hasTooManyGroups
          ? Optional.of(before.refused(Reason.CONFLICT, "there are already %d groups, which is the maximum",
              Registry.MAX_FIRST_GROUPS))
          : Optional.empty();
    }
    return after.currentNodes().size() > Math.max(Registry.MAX_NODES, before.currentNodes().size())
        ? Optional.of(before.refused(Reason.CONFLICT, "there are already %d nodes, which is the maximum",
            Registry.MAX_NODES))
        : Optional.empty();
  }

  private Outcome<Registry, RegistryReply> tooOld(Registry registry, String node, int highestLevel) {
    return registry.refused(Reason.CONFLICT, "the cluster is at level %d, and %s has asked to join at level %d; "
        + "an older version cannot join", level(), node, highestLevel);
  }

  @Override
  protected RegistryReply refuse(MalformedException malformed) {
    return new RegistryReply.Refused(Reason.INVALID, "malformed command: " + malformed.getMessage());
  }

  /** The query for a registry that is newer than the one with this number. An empty query wants any. */
  public static byte[] newerThan(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  /** The same query, but the answer may be a {@link RegistryChange}. An older program ignores the last byte. */
  static byte[] changeAfter(long number) {
    return ByteBuffer.allocate(Long.BYTES + 1).putLong(number).put(RegistryChange.TAG).array();
  }

  @Override
  protected Optional<byte[]> shortAnswer(Registry registry, byte[] query) {
    boolean takesChange = query.length == Long.BYTES + 1 && query[Long.BYTES] == RegistryChange.TAG;
    return takesChange ? recent.changeAfter(ByteBuffer.wrap(query).getLong(), registry) : Optional.empty();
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
