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

  public static Step to(RaftState next, Effect... effects) {
    return new Step(next, List.of(effects));
  }

  /** Continues from this step's state, and adds the new effects after the existing ones. */
  Step then(Function<RaftState, Step> more) {
    Step following = more.apply(next);
    if (following.effects.isEmpty()) {
      return new Step(following.next, effects);
    }
    if (effects.isEmpty()) {
      return following;
    }
    List<Effect> all = new ArrayList<>(effects);
    all.addAll(following.effects);
    return new Step(following.next, all);
  }

  Step and(Effect... more) {
    return then(state -> to(state, more));
  }
}
