package io.flotilla.zookeeper.gateway;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.traffic.ClientPort;
import io.flotilla.zookeeper.tree.Attachment;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeQuery;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Feeds the connections with frames, replies of the tree, and time. */
final class GatewayActor implements TreeCalls {
  sealed interface Command {}

  record Accepted(ClientSocket socket) implements Command {}

  record Received(ClientSocket socket, List<byte[]> frames) implements Command {}

  record Drained(ClientSocket socket) implements Command {}

  record Disconnected(ClientSocket socket) implements Command {}

  record Closed(ClientSocket socket) implements Command {}

  record ListClients(Set<Long> sessionIds, Consumer<List<SessionClient>> answer) implements Command {}

  private record TreeAnswered(TreeOutcome outcome, Consumer<TreeOutcome> handler) implements Command {}

  private record Deferred(Runnable task) implements Command {}

  private enum Tick implements Command { INSTANCE }

  private static final Duration TICK = Duration.ofMillis(100);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final String nodeId;
  private final TreeClient tree;
  private final GatewayContext gatewayContext;
  private final Consumer<Gateway.Status> status;
  private final Map<ClientSocket, Connection> connections = new LinkedHashMap<>();

  private GatewayActor(ActorContext<Command> context, TimerScheduler<Command> timers, NodeContext node, GatewaySettings settings,
      InstantSource wallClock, GatewayEvents events, Consumer<Gateway.Status> status) {
    this.context = context;
    this.timers = timers;
    this.status = status;
    nodeId = node.self().id();
    tree = new TreeClient(node.groups(), node.time());
    gatewayContext = new GatewayContext(settings, this, node.clock()::nanos, wallClock, node.newRandom(),
        events, node.requests(), node.throttles().of(ClientPort.ZOOKEEPER),
        task -> context.getSelf().tell(new Deferred(task)));
  }

  static Behavior<Command> create(NodeContext node, GatewaySettings settings, InstantSource wallClock, GatewayEvents events,
      Consumer<Gateway.Status> status) {
    Behavior<Command> gateway = Behaviors.setup(context -> Behaviors.withTimers(timers ->
        Behaviors.receiveMessage(new GatewayActor(context, timers, node, settings, wallClock, events, status)::onCommand)));
    return Behaviors.supervise(gateway).onFailure(SupervisorStrategy.restart());
  }

  /** After a bug, the clients reconnect and keep their sessions. Without a restart, the port would accept them and never answer. */
  private Behavior<Command> onCommand(Command command) {
    try {
      handle(command);
      gatewayContext.eventMemory.enforceLimit(connections.values());
      return Behaviors.same();
    } catch (RuntimeException bug) {
      gatewayContext.events.failed(bug);
      connections.keySet().forEach(socket -> socket.close(CloseReason.NO_ANSWER));
      connections.values().forEach(Connection::onClosed);
      throw bug;
    }
  }

  private void handle(Command command) {
    switch (command) {
      case Accepted(var socket)                   -> onAccepted(socket);
      case Received(var socket, var frames)       -> find(socket).ifPresent(connection -> connection.onFrames(frames));
      case Drained(var socket)                    -> find(socket).ifPresent(Connection::onDrained);
      case Disconnected(var socket)               -> find(socket).ifPresent(Connection::onDisconnected);
      case Closed(var socket)                     -> Optional.ofNullable(connections.remove(socket)).ifPresent(Connection::onClosed);
      case ListClients(var ids, var answer)       -> answer.accept(clientsOf(ids));
      case TreeAnswered(var outcome, var handler) -> handler.accept(outcome);
      case Deferred(var task)                     -> task.run();
      case Tick _                                 -> onTick();
    }
  }

  private void onAccepted(ClientSocket socket) {
    connections.put(socket, new Connection(gatewayContext, socket));
    if (!timers.isTimerActive(Tick.INSTANCE)) {
      timers.startTimerWithFixedDelay(Tick.INSTANCE, TICK);
    }
  }

  private void onTick() {
    connections.values().forEach(Connection::onTick);
    gatewayContext.renewals.onTick();
    gatewayContext.writeBatcher.release();
    gatewayContext.largeReads.proceed();
    if (connections.isEmpty() && !gatewayContext.renewals.hasMarks()) {
      gatewayContext.feed.stop();
      timers.cancel(Tick.INSTANCE);
    } else {
      gatewayContext.feed.maybeAsk();
      gatewayContext.feed.maybeCatchUp();
    }
    status.accept(new Gateway.Status(connections.size(), gatewayContext.subscriptions.count(), gatewayContext.feed.lag()));
  }

  private List<SessionClient> clientsOf(Set<Long> sessionIds) {
    List<SessionClient> clients = new ArrayList<>();
    connections.forEach((socket, connection) -> {
      Attachment session = connection.attachment();
      if (connection.isOpen() && sessionIds.contains(session.sessionId())) {
        clients.add(new SessionClient(session.sessionId(), session.epoch(), nodeId, socket.address().hostAndPort()));
      }
    });
    return clients;
  }

  private Optional<Connection> find(ClientSocket socket) {
    return Optional.ofNullable(connections.get(socket));
  }

  @Override
  public void send(TreeCommand command, boolean reclaims, Duration limit, Consumer<TreeOutcome> handler) {
    pipe(tree.send(command, reclaims, limit), handler);
  }

  @Override
  public void ask(TreeQuery query, Kind kind, Duration limit, Consumer<TreeOutcome> handler) {
    pipe(tree.ask(query, kind, limit), handler);
  }

  private void pipe(CompletionStage<TreeOutcome> call, Consumer<TreeOutcome> handler) {
    context.pipeToSelf(call, (outcome, bug) -> new TreeAnswered(bug == null ? outcome : new TreeOutcome.Unknown(), handler));
  }
}
