package io.flotilla.http.server;

import io.flotilla.http.Bodies;
import io.flotilla.http.ResponseMarks;
import io.flotilla.net.ConnectionLimit;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import scala.jdk.javaapi.FutureConverters;

/**
 * Handles the requests of one connection, one at a time, as {@code mapAsync} would. It also counts the connection. A connection beyond the
 * limit gets a 503 and is closed, instead of waiting in the backlog.
 */
final class ConnectionStage extends GraphStage<FlowShape<HttpRequest, HttpResponse>> {
  private final Inlet<HttpRequest> in = Inlet.create("requests");
  private final Outlet<HttpResponse> out = Outlet.create("responses");
  private final FlowShape<HttpRequest, HttpResponse> shape = FlowShape.of(in, out);
  private final Connections connections;
  private final ConnectionLimit limit;
  private final Function<HttpRequest, CompletionStage<HttpResponse>> handler;
  private final Function<HttpRequest, CompletionStage<HttpResponse>> refusal;

  /**
   * Creates the stage. Each connection gets its own logic.
   *
   * @param handler answers requests; its result must never complete exceptionally
   * @param refusal answers requests on connections beyond the limit
   */
  ConnectionStage(Connections connections, ConnectionLimit limit, Function<HttpRequest, CompletionStage<HttpResponse>> handler,
      Function<HttpRequest, CompletionStage<HttpResponse>> refusal) {
    this.connections = connections;
    this.limit = limit;
    this.handler = handler;
    this.refusal = refusal;
  }

  @Override
  public FlowShape<HttpRequest, HttpResponse> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes inheritedAttributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {
    private AsyncCallback<HttpResponse> answered;
    private Optional<InetSocketAddress> peer = Optional.empty();
    private boolean hasRequest;
    private boolean withinLimit;
    private boolean answering;
    /** See {@link Connections#busy}. If the connection closes after the response, it stays busy until then, unlike {@code answering}. */
    private boolean busy;
    private boolean hasStream;

    Logic() {
      super(shape);
      setHandler(in, new AbstractInHandler() {
        @Override
        public void onPush() {
          onRequest(grab(in));
        }

        @Override
        public void onUpstreamFinish() {
          if (!answering) {
            completeStage();
          }
        }
      });
      setHandler(out, new AbstractOutHandler() {
        @Override
        public void onPull() {
          if (isClosed(in)) {
            completeStage();
          } else {
            pull(in);
          }
        }
      });
    }

    @Override
    public void preStart() {
      connections.opened();
      answered = createAsyncCallback(this::onAnswer);
    }

    @Override
    public void postStop() {
      if (busy) {
        connections.idle();
      }
      if (hasStream) {
        connections.streamClosed();
      }
      connections.closed(hasRequest);
    }

    private void onRequest(HttpRequest request) {
      if (!hasRequest) {
        hasRequest = true;
        withinLimit = connections.admit();
        peer = request.getAttribute(AttributeKeys.remoteAddress)
            .flatMap(remote -> remote.getAddress().map(ip -> new InetSocketAddress(ip, remote.getPort())));
        peer.ifPresent(limit::handOver);
      }
      answering = true;
      busy = true;
      connections.busy();
      HttpRequest marked = request.entity().isStrict() ? request : request.addAttribute(Bodies.CUT, () -> peer.ifPresent(limit::close));
      CompletableFuture<HttpResponse> answer = (withinLimit ? handler : refusal).apply(marked).toCompletableFuture();
      if (answer.isDone()) {
        onAnswer(answer.join());
      } else {
        var _ = answer.thenAccept(this::deliver);
      }
    }

    /**
     * Called by the thread that completes the response. If the connection is closed by then, a streamed response is discarded here.
     * Otherwise its bytes would count against the budget forever.
     */
    private void deliver(HttpResponse response) {
      if (response.entity().isStrict()) {
        answered.invoke(response);
      } else {
        var _ = FutureConverters.asJava(answered.invokeWithFeedback(response)).exceptionally(_ -> {
          response.discardEntityBytes(materializer());
          return Done.getInstance();
        });
      }
    }

    /** The library does not report when it has written the end of a stream. Only the close of the connection shows that. */
    private HttpResponse asStream(HttpResponse response) {
      if (!hasStream) {
        hasStream = true;
        connections.streamOpened();
      }
      return response.addHeader(Connection.create("close"));
    }

    private void onAnswer(HttpResponse response) {
      answering = false;
      if (connections.isStopping()) {
        // Still busy: the response is sent only once the library has written it and closed the connection.
        push(out, response.addHeader(Connection.create("close")));
      } else {
        Optional<CompletionStage<Void>> end = ResponseMarks.endOf(response);
        end.ifPresent(connections::busyUntil);
        push(out, response.entity().isChunked() && end.isEmpty() ? asStream(response) : response);
        busy = false;
        connections.idle();
      }
      if (isClosed(in)) {
        completeStage();
      }
    }
  }
}
