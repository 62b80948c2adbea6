package io.flotilla.simulation.scenario.etcd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.gateway.Sink;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Protobuf;
import io.flotilla.etcd.wire.Request;
import io.flotilla.port.budget.User;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.traffic.Tenant;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * One call of a client at a node's gateway. Each piece of a response takes a short random time to leave, unless the
 * client has stalled.
 */
final class SimulatedCall<R> implements Sink {
  private static final int LONGEST_WRITE_MICROS = 2_000;

  private final World world;
  private final Class<R> type;
  private final Consumer<R> onResponse;
  private final Gateway.Exchange exchange;
  private final ByteArrayOutputStream message = new ByteArrayOutputStream();
  private final CompletableFuture<Optional<EtcdError>> ended = new CompletableFuture<>();
  private CompletableFuture<Void> resumed = completedFuture(null);

  SimulatedCall(Node node, Gateway gateway, Method method, Metadata metadata, Class<R> type, Consumer<R> onResponse) {
    this.world = node.world();
    this.type = type;
    this.onResponse = onResponse;
    exchange = gateway.open(method, metadata, Tenant.of("", metadata.address()), gateway.newAccount(User.UNCHECKED), this);
    if (node.isUp()) {
      node.onCrash(() -> end(Optional.of(EtcdError.STOPPED)));
    } else {
      world.after(ClientTime.RETRY_PAUSE, () -> end(Optional.of(EtcdError.STOPPED)));
    }
  }

  void send(Request request) {
    var _ = exchange.receive(request);
  }

  /** Has the error, if there is one. */
  CompletableFuture<Optional<EtcdError>> ended() {
    return ended;
  }

  void cancel() {
    exchange.fail(EtcdError.CANCELLED);
    ended.complete(Optional.of(EtcdError.CANCELLED));
  }

  /** The client reads nothing until it resumes. */
  void stall() {
    resumed = resumed.isDone() ? new CompletableFuture<>() : resumed;
  }

  void resume() {
    resumed.complete(null);
  }

  @Override
  public CompletionStage<Void> write(Piece piece) {
    CompletableFuture<Void> written = new CompletableFuture<>();
    var _ = resumed.thenRun(() -> world.after(Duration.ofNanos(1_000L * world.random().nextInt(LONGEST_WRITE_MICROS)), () -> {
      take(piece);
      written.complete(null);
    }));
    return written;
  }

  private void take(Piece piece) {
    if (ended.isDone()) {
      return;
    }
    world.check(piece.offset() == message.size(), "Whole responses", "a piece at %d follows %d bytes", piece.offset(),
        message.size());
    message.writeBytes(piece.bytes());
    if (piece.isLast()) {
      R response = Protobuf.decode(type, message.toByteArray(), Integer.MAX_VALUE);
      message.reset();
      onResponse.accept(response);
    }
    if (piece.endsCall()) {
      end(Optional.empty());
    }
  }

  /** Not in this step, because the client may at once call a node that is just crashing. */
  @Override
  public void end(Optional<EtcdError> error) {
    world.after(Duration.ZERO, () -> ended.complete(error));
  }
}
