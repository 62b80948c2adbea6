package io.flotilla.kv.salvage;

import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.kv.CopyPage;
import io.flotilla.kv.CopyProgress;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.MoveQuery;
import io.flotilla.kv.MoveState;
import io.flotilla.kv.Ownership;
import java.time.Duration;
import java.util.EnumSet;

/** A move of a shard that goes on only when it is told to, by one command. */
final class SteppedMove {
  /** A step may take several commands. */
  enum Step {
    HAND_OVER, TAKE_OVER, COPY, FREEZE, COPY_REST, COMMIT, ACTIVATE, RELEASE, END, ENDED, CANCEL, RESUME, DISCARD;

    Step following() {
      return this == DISCARD ? END : EnumSet.range(this, DISCARD).stream().skip(1).findFirst().orElseThrow();
    }
  }

  private final Groups groups;
  private final KeyRange range;
  private final long number;
  private final Journal from;
  private final Journal to;
  private Step next = Step.HAND_OVER;

  /** The key's shard must be in another group, and must not be moving. */
  SteppedMove(Groups groups, String key, String target) {
    this.groups = groups;
    groups.change(new RegistryCommand.MoveShard(groups.shardOf(key).id(), target, false));
    Shard shard = groups.shardOf(key);
    range = groups.registry().shards().rangeOf(shard);
    number = shard.move().orElseThrow().number();
    from = groups.group(shard.group());
    to = groups.group(target);
  }

  Step next() {
    return next;
  }

  void finish() {
    while (next != Step.ENDED) {
      advance();
    }
  }

  /** Has no effect once the move is committed. */
  void cancel() {
    if (next.compareTo(Step.COMMIT) <= 0) {
      next = Step.CANCEL;
    }
  }

  void advance() {
    boolean isDone = switch (next) {
      case HAND_OVER -> tell(from, MoveCommand.Step.HAND_OVER) == Ownership.Phase.HANDING_OVER;
      case TAKE_OVER -> tell(to, MoveCommand.Step.TAKE_OVER) == Ownership.Phase.TAKING_OVER;
      case COPY -> copyPage().isNearlyComplete();
      case FREEZE -> tell(from, MoveCommand.Step.FREEZE) == Ownership.Phase.FROZEN;
      case COPY_REST -> copyPage().isComplete();
      case COMMIT -> groups.change(new RegistryCommand.ShardHandedOver(number));
      case ACTIVATE -> tell(to, MoveCommand.Step.ACTIVATE) == Ownership.Phase.SERVING;
      case RELEASE -> tell(from, MoveCommand.Step.RELEASE) == Ownership.Phase.ABSENT;
      case END -> groups.change(new RegistryCommand.MoveEnded(number, 0, Duration.ZERO));
      case ENDED -> false;
      case CANCEL -> groups.change(new RegistryCommand.CancelMove(number, "cancelled"));
      case RESUME -> tell(from, MoveCommand.Step.RESUME) == Ownership.Phase.SERVING;
      case DISCARD -> tell(to, MoveCommand.Step.DISCARD) == Ownership.Phase.ABSENT;
    };
    next = isDone ? next.following() : next;
  }

  private Ownership.Phase tell(Journal group, MoveCommand.Step step) {
    String other = (group.equals(from) ? to : from).id.name();
    return MoveState.CODEC.decodeTrusted(group.apply(new MoveCommand.Advance(number, range, other, step))).ownership()
        .phase();
  }

  private CopyProgress copyPage() {
    CopyProgress before = MoveState.CODEC.decodeTrusted(ask(to, new MoveQuery.GetState(range))).copy().orElseThrow();
    CopyPage page = CopyPage.CODEC.decodeTrusted(ask(from, new MoveQuery.ReadPage(number, range, before)));
    return MoveState.CODEC.decodeTrusted(to.apply(new MoveCommand.Import(number, range, before.pages(), page))).copy()
        .orElseThrow();
  }

  private static byte[] ask(Journal group, MoveQuery query) {
    return group.query(KvQuery.CODEC.encode(query));
  }
}
