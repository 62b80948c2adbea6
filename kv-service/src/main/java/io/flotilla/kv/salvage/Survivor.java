package io.flotilla.kv.salvage;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.MalformedException;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.Vote;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.kv.store.ReplayedStore;
import io.flotilla.kv.store.ReplayedStore.Holding;
import io.flotilla.kv.store.ReplayedStore.OpenVote;
import java.io.IOError;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What is left of a group that stores keys, without the keys themselves.
 *
 * @param revision at least its revision after all its open transactions
 * @param isClosed whether a restore has not ended
 * @param holdings by their first keys
 * @param deleting the moves after which the group has begun to delete keys. That takes several commands, and the state
 *     shows it only after the last one
 */
public record Survivor(Election election, long revision, boolean isClosed, NavigableMap<String, Holding> holdings,
    Set<Long> deleting, List<OpenVote> votes) {
  /** Reads all records to count them. So a damaged file is found while another replica can still stand in. */
  static Survivor replay(Election election) throws IOException {
    Set<Long> deleting = new HashSet<>();
    try (ReplayedStore store = storeOf(election.winner(), command -> moveThatDeletes(command).ifPresent(deleting::add))) {
      return of(election, store, deleting);
    } catch (IOError unreadable) {
      throw Replica.failureOf(unreadable);
    }
  }

  private static Survivor of(Election election, ReplayedStore store, Set<Long> deleting) {
    NavigableMap<String, Holding> holdings = new TreeMap<>(KeyRange.ORDER);
    store.holdings().forEach(holding -> holdings.put(holding.range().start(), holding));
    List<OpenVote> votes = store.openVotes();
    long prepared = votes.stream().filter(open -> open.vote() instanceof Vote.Yes).count();
    return new Survivor(election, store.revision() + prepared, store.isClosed(), holdings, deleting, votes);
  }

  public GroupId id() {
    return election.winner().group();
  }

  /** Replays the log again, this time for the keys. */
  ReplayedStore load() throws IOException {
    return storeOf(election.winner(), _ -> { });
  }

  Holding holdingOf(String key) {
    return holdings.floorEntry(key).getValue();
  }

  /** A copy has the revisions of its former group, which may be higher. */
  long highestRevision() {
    long copied = holdings.values().stream().flatMap(holding -> holding.copy().stream())
        .mapToLong(copy -> copy.current().revision()).max().orElse(0);
    return Math.max(revision, copied);
  }

  private static ReplayedStore storeOf(Replica replica, Consumer<byte[]> commands) throws IOException {
    KvStateMachine machine = new KvStateMachine(replica.group().name(), replica.group().generation());
    replica.replay(machine, commands);
    return machine.replayed();
  }

  private static Optional<Long> moveThatDeletes(byte[] command) {
    try {
      return KvCommand.CODEC.decode(command) instanceof MoveCommand.Advance(var move, _, _, var step)
          && (step == MoveCommand.Step.RELEASE || step == MoveCommand.Step.DISCARD) ? Optional.of(move) : Optional.empty();
    } catch (MalformedException _) {
      return Optional.empty(); // It changes the level, or the state machine refuses it too.
    }
  }
}
