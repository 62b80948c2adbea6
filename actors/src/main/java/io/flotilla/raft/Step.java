package io.flotilla.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The result of one input: the next state and the effects, which run in list order. A vote or an acknowledgement is not sent by the step that
 * requests its write. It is sent by the step that learns that the write is durable.
 */
public record Step(RaftState next, List<Effect> effects) {
  public Step {
    effects = List.copyOf(effects);
  }

  public static Step to(RaftState next) {
    return new Step(next, List.of());
  }

  public static Step to(RaftState next, Effect... effects) {
    return new Step(next, List.of(effects));
  }

  /** Continues from this step's state, and adds the new effects after the existing ones. */
  Step then(Function<RaftState, Step> more) {
    return followedBy(more.apply(next));
  }

  Step and(Effect... more) {
    return followedBy(to(next, more));
  }

  /**
   * Drops a write without entries if a later write follows. That one also has the term and the vote, and confirms all
   * earlier write numbers. So a vote in a new term takes one sync instead of two.
   */
  Step withOneWrite() {
    List<Effect> kept = new ArrayList<>();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist) {
        kept.removeIf(earlier -> earlier instanceof Effect.Persist write && write.entries().isEmpty());
      }
      kept.add(effect);
    }
    return new Step(next, kept);
  }

  private Step followedBy(Step following) {
    if (effects.isEmpty()) {
      return following;
    }
    if (following.effects.isEmpty()) {
      return new Step(following.next, effects);
    }
    Effect[] all = effects.toArray(new Effect[effects.size() + following.effects.size()]);
    for (int i = 0; i < following.effects.size(); i++) {
      all[effects.size() + i] = following.effects.get(i);
    }
    return to(following.next, all);
  }
}
