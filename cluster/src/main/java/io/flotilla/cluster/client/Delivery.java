package io.flotilla.cluster.client;

import io.flotilla.cluster.client.GroupReply.Reason;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The attempts to deliver one request, and the rules for where it goes, when it is sent again, and how it ends. Immutable. Time is a parameter, in
 * the router's ticks.
 *
 * @param retryTick when to send the request again if there is no reply
 * @param attempts how often it was sent
 * @param latest the id of the latest attempt
 * @param open the ids of the attempts without a reply
 * @param outcomeUnknown whether a replica accepted an attempt, but can no longer find out whether it was applied
 */
record Delivery(GroupRequest request, long deadlineTick, long retryTick, int attempts, long latest, List<Long> open, boolean outcomeUnknown) {
  private static final long NEVER = Long.MAX_VALUE;
  private static final int BACKOFF_TICKS = 2;
  private static final int MAX_DOUBLINGS = 4;
  private static final int MAX_CHEAP_COMMAND_BYTES = 1024;

  /** What the router must do next. */
  sealed interface Action {
    record Wait() implements Action {}

    record Send() implements Action {}

    record Complete(GroupReply reply) implements Action {}
  }

  record Step(Delivery next, Action action) {}

  static Delivery of(GroupRequest request, long deadlineTick) {
    return new Delivery(request, deadlineTick, NEVER, 0, -1, List.of(), false);
  }

  /** The replica for the next attempt, if one is known. A stale query first goes to this node's replica, and each retry goes to the next one. */
  Optional<String> target(LeaderBelief belief, Collection<String> replicas, Optional<String> self) {
    if (!request.isStale()) {
      return belief.target();
    }
    List<String> nodes = new ArrayList<>(replicas);
    self.filter(nodes::remove).ifPresent(nodes::addFirst);
    return nodes.isEmpty() ? Optional.empty() : Optional.of(nodes.get(attempts % nodes.size()));
  }

  /** The request is sent again only when a replica is known. */
  Delivery onNoTarget() {
    return withRetryAt(NEVER);
  }

  /**
   * How often the timeout of the next attempt is doubled. A bulky request may only be slow. Its copy would queue up behind it, and that
   * of a command is also replicated and synced. Without a backoff, a group that falls behind by one timeout would get several times its load.
   * A refused attempt is in no queue, so only those without a reply count.
   */
  int timeoutDoublings() {
    int bytes = request.payload().length;
    boolean isBulky = request.isCommand() ? bytes > MAX_CHEAP_COMMAND_BYTES : Outbox.isLarge(bytes);
    return isBulky ? Math.min(open.size() + 1, MAX_DOUBLINGS) : 0;
  }

  Delivery onSent(long id, long timeoutTick) {
    List<Long> now = new ArrayList<>(open);
    now.add(id);
    return new Delivery(request, deadlineTick, timeoutTick, attempts + 1, id, List.copyOf(now), outcomeUnknown);
  }

  Step onReply(Reply reply, long tick) {
    long id = reply.requestId();
    return switch (reply) {
      case Reply.Applied applied -> complete(new GroupReply.Answered(applied.result()));
      case Reply.Answered answered -> complete(new GroupReply.Answered(answered.result()));
      case Reply.NotLeader _ -> without(id).onDenial(id, tick);
      case Reply.OutcomeUnknown _ -> without(id).withOutcomeUnknown().onDenial(id, tick);
      case Reply.Overloaded(_, boolean full) -> without(id).onNoRoom(id, full ? Reason.STATE_FULL : Reason.OVERLOADED, tick);
      case Reply.DisksFull _ -> without(id).onNoRoom(id, Reason.DISKS_FULL, tick);
      case Reply.TooLarge(_, long maxBytes) -> without(id).refuse(new GroupReply.TooLarge(maxBytes));
      case Reply.Failed _ -> without(id).refuse(new GroupReply.Failed());
      // A long query has waited at the replica. A pause here would delay the change that it waits for.
      case Reply.NotYet _ -> request.needsWindow() ? without(id).pauseUntil(tick + 1) : without(id).repeatIfLatest(id);
      case Reply.Leads _ -> throw new IllegalStateException("answers only questions: " + reply);
    };
  }

  /** A replica denies a stale query only while it starts, stops or is still empty, so the next attempt is not urgent. */
  private Step onDenial(long id, long tick) {
    return request.isStale() ? pauseUntil(tick + 1) : repeatIfLatest(id);
  }

  /** An earlier attempt may have been applied, and only its reply can tell. */
  private Step onNoRoom(long id, Reason reason, long tick) {
    if (isSurelyNotApplied() && !request.waitsForRoom()) {
      return complete(new GroupReply.NotApplied(reason));
    }
    return pauseUntil(id == latest ? tick + BACKOFF_TICKS : retryTick);
  }

  /** Ends the request without a reply: at its deadline, or because the group or the router is gone. */
  Step giveUp(LeaderBelief belief) {
    return refuse(new GroupReply.NotApplied(belief.target().isPresent() ? Reason.TIMED_OUT : Reason.NO_LEADER));
  }

  /** Whether a new leader must get the request again. What the old leader had not committed may be lost. */
  boolean wasSentToLeader() {
    return !request.isStale() && attempts > 0;
  }

  private Step refuse(GroupReply refusal) {
    return complete(isSurelyNotApplied() ? refusal : new GroupReply.OutcomeUnknown());
  }

  /** Whether the request certainly had no effect, because it was never sent or every attempt was refused. */
  private boolean isSurelyNotApplied() {
    return !request.isCommand() || (open.isEmpty() && !outcomeUnknown);
  }

  private Step complete(GroupReply reply) {
    return new Step(this, new Action.Complete(reply));
  }

  private Step repeatIfLatest(long id) {
    return new Step(this, id == latest ? new Action.Send() : new Action.Wait());
  }

  private Step pauseUntil(long tick) {
    return new Step(withRetryAt(tick), new Action.Wait());
  }

  private Delivery withRetryAt(long tick) {
    return new Delivery(request, deadlineTick, tick, attempts, latest, open, outcomeUnknown);
  }

  private Delivery withOutcomeUnknown() {
    return new Delivery(request, deadlineTick, retryTick, attempts, latest, open, true);
  }

  private Delivery without(long id) {
    return new Delivery(request, deadlineTick, retryTick, attempts, latest, open.stream().filter(other -> other != id).toList(), outcomeUnknown);
  }
}
