package io.flotilla.simulation.scenario.files;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.machines.SessionMachine;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceMachine;
import io.flotilla.files.namespace.Proposal;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.raft.machine.ForwardingMachine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Holds commands of the namespace back, as a network may. They can still arrive after their sender has crashed. */
final class LateCommands {
  private record Held(NamespaceCommand command, GroupRequest request, CompletableFuture<GroupReply> reply) {}

  private final Supplier<GroupClient> anyRouter;
  private final List<GroupRequest> sent = new ArrayList<>();
  private final List<Held> held = new ArrayList<>();
  private final Set<Class<? extends NamespaceCommand>> heldTypes = new HashSet<>();

  LateCommands(Supplier<GroupClient> anyRouter) {
    this.anyRouter = anyRouter;
  }

  GroupClient before(GroupClient router) {
    return request -> {
      if (request.kind() != GroupRequest.Kind.COMMAND && request.kind() != GroupRequest.Kind.RECLAIMING_COMMAND) {
        return router.send(request);
      }
      if (!heldTypes.isEmpty() && heldTypes.contains(commandOf(request).getClass())) {
        held.add(new Held(commandOf(request), request, new CompletableFuture<>()));
        return held.getLast().reply;
      }
      return router.send(request).thenApply(reply -> {
        if (!(reply instanceof GroupReply.NotApplied)) {
          sent.add(request);
        }
        return reply;
      });
    };
  }

  void hold(Class<? extends NamespaceCommand> type) {
    heldTypes.add(type);
  }

  /** Later commands pass. The held ones stay held. */
  void stopHolding(Class<? extends NamespaceCommand> type) {
    heldTypes.remove(type);
  }

  long countHeld(Class<? extends NamespaceCommand> type) {
    return held.stream().map(Held::command).filter(type::isInstance).count();
  }

  /** Completes when all held commands of this type have their replies. */
  CompletionStage<?> release(Class<? extends NamespaceCommand> type) {
    heldTypes.remove(type);
    List<Held> due = held.stream().filter(next -> type.isInstance(next.command)).toList();
    held.removeAll(due);
    return CompletableFuture.allOf(due.stream()
        .map(next -> anyRouter.get().send(next.request).thenAccept(next.reply::complete).toCompletableFuture())
        .toArray(CompletableFuture<?>[]::new));
  }

  /** Sends a copy of an earlier command, whose sender knows that it may have been applied. */
  void repeatAny(RandomGenerator random) {
    anyRouter.get().send(sent.get(random.nextInt(sent.size())));
  }

  /** Only the sessions know the format around a command, so empty ones unwrap it. */
  private static NamespaceCommand commandOf(GroupRequest request) {
    List<NamespaceCommand> seen = new ArrayList<>();
    new SessionMachine(NamespaceClient.KIND, new ForwardingMachine(new NamespaceMachine()) {
      @Override
      public byte[] apply(long index, long timeMillis, byte[] command) {
        seen.add(Proposal.CODEC.decodeTrusted(command).command());
        return new byte[0];
      }
    }).apply(1, 0, request.payload());
    return seen.getFirst();
  }
}
