package io.flotilla.simulation.cluster;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.kv.BackupCommand;
import io.flotilla.kv.CacheHold;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.MoveCommand.Advance;
import io.flotilla.kv.MoveCommand.Step;
import io.flotilla.kv.MoveQuery;
import io.flotilla.kv.MoveState;
import io.flotilla.kv.Ownership.Phase;
import io.flotilla.kv.RestoreCommand;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.WriteCommand;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.LevelProtocol;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks the laws of moves at each command of each group, at the moment when the first replica applies it. */
public final class MoveWatch {
  /** A command of a move that a group has applied. */
  public record Applied(String groupId, MoveCommand command) {}

  private record Part(String groupId, long move) {}

  private final World world;
  private final RegistryWatch registry;
  private final VoteWatch votes;
  private final Map<String, Long> latestIndexes = new HashMap<>();
  private final List<Applied> applied = new ArrayList<>();
  private final Map<Part, Phase> phases = new HashMap<>();
  private final Set<Part> cancelled = new HashSet<>();
  private final Map<Key, Long> revisions = new HashMap<>();
  private final Set<SessionStamp> written = new HashSet<>();

  MoveWatch(World world, RegistryWatch registry, VoteWatch votes) {
    this.votes = votes;
    this.world = world;
    this.registry = registry;
  }

  /** The commands of all moves so far, in their order. */
  public List<Applied> applied() {
    return Collections.unmodifiableList(applied);
  }

  /** Observes the machine of a group that stores keys. */
  StateMachine around(StateMachine store, String groupId, String log) {
    return new ForwardingMachine(store) {
      @Override
      public byte[] apply(long index, long timeMillis, byte[] command) {
        if (index <= latestIndexes.getOrDefault(log, 0L)) {
          return super.apply(index, timeMillis, command);
        }
        KvCommand decoded = KvCommand.CODEC.decodeTrusted(command);
        Optional<MoveState> before = decoded instanceof MoveCommand move ? Optional.of(stateOf(move.range())) : Optional.empty();
        byte[] result = super.apply(index, timeMillis, command);
        latestIndexes.put(log, index); // Not earlier, because a failed read leaves the command to another replica.
        switch (decoded) {
          case MoveCommand move -> onMove(groupId, move, before.orElseThrow(), MoveState.CODEC.decodeTrusted(result));
          case WriteCommand write -> onWrite(write, phaseOf(write.write().keys().getFirst()), KvResult.CODEC.decodeTrusted(result));
          case KvCommand.ClaimedWrite(var write, _) -> checkRevision(write, KvResult.CODEC.decodeTrusted(result));
          case VoteCommand vote -> votes.onApplied(vote, Vote.Reply.CODEC.decodeTrusted(result).vote());
          case KvCommand.WithChecksum(_, VoteCommand.Prepare vote) -> votes.onApplied(vote, Vote.Reply.CODEC.decodeTrusted(result).vote());
          case KvCommand.ClaimedRead _, KvCommand.Refuse _, KvCommand.WithChecksum _, KvCommand.CheckDeadlines _, KvCommand.RaiseRevision _,
              BackupCommand _, RestoreCommand _, CacheHold.Take _, CacheHold.Release _, KvCommand.ChangeMeters _ -> { }
        }
        return result;
      }

      @Override
      public Optional<byte[]> query(byte[] query) {
        Optional<byte[]> result = super.query(query);
        if (!LevelProtocol.isTagged(query) && KvQuery.CODEC.decodeTrusted(query) instanceof KvRequest.Get(var key, _)) {
          checkAnswer(key, phaseOf(key), KvResult.CODEC.decodeTrusted(result.orElseThrow()));
        }
        return result;
      }

      private Phase phaseOf(Key key) {
        return stateOf(new KeyRange(key.toString(), key + "\0")).ownership().phase();
      }

      private MoveState stateOf(KeyRange range) {
        return MoveState.CODEC.decodeTrusted(super.query(KvQuery.CODEC.encode(new MoveQuery.GetState(range))).orElseThrow());
      }
    };
  }

  private void onMove(String groupId, MoveCommand command, MoveState before, MoveState after) {
    applied.add(new Applied(groupId, command));
    Part part = new Part(groupId, command.number());
    Phase phase = after.ownership().phase();
    if (!after.equals(before)) {
      boolean isNext = !(command instanceof MoveCommand.Import page) || page.pageNumber() == before.copy().orElseThrow().pages();
      world.check(isNext && command.number() >= before.ownership().number() && !cancelled.contains(part), "Late commands",
          "a late command of move %d changes %s from %s to %s", command.number(), groupId, before, after);
      phases.put(part, phase);
      if (command instanceof Advance advance) {
        checkOrder(groupId, advance);
      }
    }
    if (command instanceof Advance advance && advance.number() >= after.ownership().number()) {
      Step step = advance.step();
      world.check(step != Step.ACTIVATE || phase != Phase.TAKING_OVER, "Complete copies", "%s is committed with only %s", part, after.copy());
      world.check(step != Step.TAKE_OVER || phase != Phase.SERVING || phases.containsKey(part), "One owner", "%s already serves the keys", part);
      if (step == Step.RESUME || (step == Step.DISCARD && phase == Phase.ABSENT)) {
        cancelled.add(part);
      }
    }
  }

  /** A group begins to serve keys, or deletes them, only after the registry has decided so. The other group must not serve them then. */
  private void checkOrder(String groupId, Advance advance) {
    Optional<Shard.Stage> stage = registry.latest().shards().moving(advance.number()).flatMap(Shard::move).map(Shard.Move::stage);
    boolean holds = switch (advance.step()) {
      case ACTIVATE -> stage.equals(Optional.of(Shard.Stage.HANDED_OVER)) && phases.get(new Part(advance.other(), advance.number())) == Phase.FROZEN;
      case RELEASE -> stage.equals(Optional.of(Shard.Stage.HANDED_OVER));
      case RESUME, DISCARD -> stage.equals(Optional.of(Shard.Stage.CANCELLED));
      case TAKE_OVER, HAND_OVER, FREEZE -> stage.isPresent();
    };
    world.check(holds, "One owner", "%s carries out %s, but the registry says %s", groupId, advance, stage);
  }

  /** A group redirects a request exactly if it does not serve the key. */
  private void checkAnswer(Key key, Phase phase, KvResult result) {
    boolean isServed = phase == Phase.SERVING || phase == Phase.HANDING_OVER;
    world.check(isServed != (result instanceof KvResult.Elsewhere), "One owner", "a group in which %s is %s answers %s", key, phase, result);
  }

  private void onWrite(WriteCommand command, Phase phase, KvResult result) {
    checkAnswer(command.write().keys().getFirst(), phase, result);
    checkRevision(command, result);
  }

  /** Only the first reply to a write counts, because a retry gets the same revision again. */
  private void checkRevision(WriteCommand command, KvResult result) {
    if (result instanceof KvReply.Written reply && written.add(command.stamp())) {
      Key key = command.write().keys().getFirst();
      Long former = revisions.put(key, reply.revision());
      world.check(former == null || former < reply.revision(), "Revisions", "%s gets revision %d after %d", key, reply.revision(), former);
    }
  }
}
