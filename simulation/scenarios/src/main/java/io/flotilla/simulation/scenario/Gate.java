package io.flotilla.simulation.scenario;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.VoteCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Stands between a client and its router, and holds selected requests back. So a scenario can stop a coordinator at an exact step. */
public final class Gate implements GroupClient {
  private final GroupClient router;
  private final List<GroupRequest> prepares = new ArrayList<>();
  private final List<Runnable> held = new ArrayList<>();
  private Predicate<GroupRequest> holds = _ -> false;
  private boolean sendsCopy;

  public Gate(GroupClient router) {
    this.router = router;
  }

  public static Predicate<GroupRequest> commands(Class<? extends KvCommand> type) {
    return request -> (request.kind() == GroupRequest.Kind.COMMAND || request.kind() == GroupRequest.Kind.RECLAIMING_COMMAND)
        && GroupKinds.isKv(request.groupId()) && type.isInstance(commandOf(request));
  }

  /** The command without its checksum. */
  public static KvCommand commandOf(GroupRequest request) {
    KvCommand command = KvCommand.CODEC.decodeTrusted(request.payload());
    return command instanceof KvCommand.WithChecksum(_, var partial) ? partial : command;
  }

  public void hold(Predicate<GroupRequest> selected) {
    holds = selected;
  }

  /** The selected requests arrive, but their replies are lost. They are repeated when the gate opens. */
  public void loseReplies(Predicate<GroupRequest> selected) {
    hold(selected);
    sendsCopy = true;
  }

  public boolean isHolding() {
    return !held.isEmpty();
  }

  public void open() {
    holds = _ -> false;
    held.forEach(Runnable::run);
    held.clear();
  }

  /** Sends a late copy of each {@code Prepare}. */
  public void repeatPrepares() {
    prepares.forEach(router::send);
  }

  public VoteCommand.Prepare lastPrepare() {
    return (VoteCommand.Prepare) commandOf(prepares.getLast());
  }

  @Override
  public CompletionStage<GroupReply> send(GroupRequest request) {
    if (commands(VoteCommand.Prepare.class).test(request)) {
      prepares.add(request);
    }
    if (!holds.test(request)) {
      return router.send(request);
    }
    if (sendsCopy) {
      router.send(request);
    }
    CompletableFuture<GroupReply> promise = new CompletableFuture<>();
    held.add(() -> router.send(request)
        .thenAccept(reply -> promise.complete(sendsCopy && reply instanceof GroupReply.NotApplied ? new GroupReply.OutcomeUnknown() : reply)));
    return promise;
  }
}
