package io.flotilla.simulation.cluster;

import io.flotilla.kv.Part;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.simulation.world.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The law "One vote": each part votes once, and all parts of a transaction end in the same way. */
public final class VoteWatch {
  private static final String NAME = "One vote";

  private enum State { NEW, REFUSED, PREPARED, ABORTED, COMMITTED, FORGOTTEN }

  private final World world;
  private final Map<Part, State> states = new HashMap<>();
  private final Map<UUID, List<Part>> transactions = new HashMap<>();

  VoteWatch(World world) {
    this.world = world;
  }

  public boolean hasLocks() {
    return states.containsValue(State.PREPARED);
  }

  /** Whether all transactions are aborted or forgotten. */
  public boolean isSettled() {
    return !hasLocks() && !states.containsValue(State.COMMITTED);
  }

  void onApplied(VoteCommand command, Vote vote) {
    if (command instanceof VoteCommand.Prepare prepare) {
      transactions.put(prepare.part().transaction(), prepare.parts());
    }
    switch (command) {
      case VoteCommand.Forget(var parts) -> parts.stream().filter(part -> stateOf(part) == State.COMMITTED).forEach(part -> onVote(part, vote));
      case VoteCommand.OfPart single -> onVote(single.part(), vote);
    }
  }

  private void onVote(Part part, Vote vote) {
    State before = stateOf(part);
    world.check(!(vote instanceof Vote.Yes) || before == State.NEW || before == State.PREPARED, NAME, "%s was %s, and votes yes", part, before);
    states.put(part, switch (vote) {
      case Vote.Yes _ -> State.PREPARED;
      case Vote.Committed _ -> State.COMMITTED;
      case Vote.No _ -> switch (before) {
        case NEW, REFUSED -> State.REFUSED;
        case PREPARED, ABORTED -> State.ABORTED;
        case COMMITTED, FORGOTTEN -> State.FORGOTTEN;
      };
    });
    List<State> all = transactions.getOrDefault(part.transaction(), List.of()).stream().map(this::stateOf).toList();
    boolean allSaidYes = !all.contains(State.NEW) && !all.contains(State.REFUSED);
    world.check(!all.contains(allSaidYes ? State.ABORTED : State.COMMITTED) && !(all.contains(State.FORGOTTEN) && all.contains(State.PREPARED)),
        NAME, "the parts of %s are %s", part.transaction(), all);
  }

  private State stateOf(Part part) {
    return states.getOrDefault(part, State.NEW);
  }
}
