package io.flotilla.kv.salvage;

import io.flotilla.kv.Claim;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Part;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.WriteCommand;
import io.flotilla.kv.transaction.Decision;
import io.flotilla.kv.transaction.Share;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** A transaction that goes on only when it is told to, by one command. */
final class SteppedTransaction {
  private final Deque<Runnable> commands = new ArrayDeque<>();
  private final List<Optional<Vote>> votes = new ArrayList<>();
  private final Map<Part, Journal> groups = new LinkedHashMap<>();
  private final UUID id;
  private boolean isAcknowledged;

  SteppedTransaction(Groups cluster, KvRequest.Batch batch) {
    WriteCommand write = cluster.stamped(batch);
    id = write.stamp().sessionId();
    List<Share> shares = Share.divide(batch, cluster.registry().shards());
    shares.stream().map(share -> cluster.group(share.group()))
        .forEach(group -> groups.put(new Part(id, group.id.name(), group.id.generation(), Long.MAX_VALUE), group));
    List<Part> parts = List.copyOf(groups.keySet());
    for (int i = 0; i < parts.size(); i++) {
      VoteCommand.Prepare prepare = new VoteCommand.Prepare(
          parts.get(i), parts, new Claim(id, 0, false), write.with(shares.get(i).batch()), shares.get(i).positions());
      commands.add(() -> onVote(tell(prepare.part(), prepare)));
    }
  }

  UUID id() {
    return id;
  }

  /** The client has its reply once all parts have voted yes. */
  boolean isAcknowledged() {
    return isAcknowledged;
  }

  boolean hasEnded() {
    return commands.isEmpty();
  }

  void advance() {
    commands.removeFirst().run();
  }

  private void onVote(Vote vote) {
    votes.add(Optional.of(vote));
    if (votes.size() < groups.size()) {
      return;
    }
    if (Decision.of(votes) instanceof Decision.Commit(var reply)) {
      isAcknowledged = reply instanceof KvReply.BatchApplied;
      tellAll(part -> new VoteCommand.Commit(part, reply));
      tellAll(part -> new VoteCommand.Forget(List.of(part)));
    } else {
      tellAll(part -> new VoteCommand.Abort(part, false));
    }
  }

  private void tellAll(Function<Part, VoteCommand> command) {
    groups.keySet().forEach(part -> commands.add(() -> tell(part, command.apply(part))));
  }

  private Vote tell(Part part, VoteCommand command) {
    return Vote.Reply.CODEC.decodeTrusted(groups.get(part).apply(command)).vote();
  }
}
