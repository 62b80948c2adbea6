package io.flotilla.etcd.gateway;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.etcd.wire.Method;
import io.flotilla.port.budget.Account;
import io.flotilla.port.budget.User;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A node's gateway to the group of etcd's keys. A port opens an {@link Exchange} for each call. Thread-safe. */
public final class Gateway {
  /** The figures of the gateway at one moment. */
  public record Status(int watchers, long answerBytes) {}

  /** The port's side of one call. Thread-safe. */
  public final class Exchange {
    private final Call call;

    private Exchange(Call call) {
      this.call = call;
    }

    /** Passes on a request of the method's type. The result completes once the request needs no more memory. */
    public CompletionStage<Void> receive(Record request) {
      CompletableFuture<Void> handled = new CompletableFuture<>();
      context.loop.execute(() -> dispatcher.onRequest(call, request, handled));
      return handled;
    }

    /** The client of a stream sends no more requests. */
    public void endRequests() {
      context.loop.execute(() -> dispatcher.onEndOfRequests(call));
    }

    /**
     * The client has gone, or the port has refused a request. The call ends with this error, unless it has already
     * ended.
     */
    public void fail(EtcdError error) {
      context.loop.execute(() -> call.fail(error));
    }
  }

  private final GatewayContext context;
  private final Dispatcher dispatcher;
  private final Access access;
  private final GatewayEvents events;

  public Gateway(NodeContext node, GatewaySettings settings, Access access, GatewayEvents events) {
    this.access = access;
    this.events = events;
    context = new GatewayContext(node, settings, access, events);
    dispatcher = new Dispatcher(context, events);
    context.loop.execute(dispatcher::onTick);
  }

  /** Each connection needs one, for the answers that its client has not taken yet. */
  public Account newAccount(User user) {
    return context.answers.newAccount(user);
  }

  public Exchange open(Method method, Metadata metadata, Account account, Sink sink) {
    return new Exchange(new Call(method, metadata, sink, account, context));
  }

  /** Counts a call that the port does not open, and returns the exception for it. */
  public EtcdException refuse(Method method, EtcdError error) {
    EtcdError sent = error.forCallOf(method);
    events.ended(method, sent.code(), 0);
    return sent.exception();
  }

  /** With access control, throws an {@link EtcdException} unless the caller proves a name. */
  public User userOf(Metadata metadata) {
    return access.isOn() ? new User.Named(access.nameOf(metadata)) : User.UNCHECKED;
  }

  /** Whether the group's leader answers, and serves clients. */
  public CompletionStage<Boolean> isHealthy() {
    return context.pages.state(GroupRequest.Kind.QUERY)
        .handle((state, failure) -> failure == null && !state.latestImport().isLoading());
  }

  public Status status() {
    return new Status(dispatcher.watchers(), context.answers.heldBytes());
  }

  /**
   * Refuses new calls, and ends those that may wait. Their clients continue at other nodes. The result completes when
   * all have ended.
   */
  public CompletionStage<Void> stop() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    context.loop.execute(() -> dispatcher.stop(stopped));
    return stopped;
  }
}
