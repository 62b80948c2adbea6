package io.flotilla.client.internal;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One HTTP request and its response, whose body is read as it arrives. The result does not pass through the future of
 * {@code HttpClient}. That completes in the common pool, which the application may keep busy.
 */
final class Exchange implements HttpResponse.BodySubscriber<Void> {
  /** Otherwise an endless answer would fill the heap. */
  static final int MAX_ANSWER_BYTES = 64 << 20;

  /** Gets the response. The first {@code length} bytes of {@code body} have arrived and are not used yet. */
  interface Receiver {
    /** Returns how many of the bytes it has used. It may throw a {@link MalformedAnswerException}. */
    int onPart(HttpResponse.ResponseInfo head, byte[] body, int length);

    void onEnd(HttpResponse.ResponseInfo head, byte[] body, int length);

    void onError(Throwable error);
  }

  private final Receiver receiver;
  private final AtomicBoolean hasEnded = new AtomicBoolean();
  private final CompletableFuture<Void> received = new CompletableFuture<>();
  private volatile CompletableFuture<?> response = CompletableFuture.completedFuture(null);
  private volatile HttpResponse.ResponseInfo head;
  private Flow.Subscription subscription;
  private byte[] body = new byte[0];
  private int length;

  Exchange(Receiver receiver) {
    this.receiver = receiver;
  }

  void start(Connections connections, HttpRequest request) {
    response = connections.send(request, info -> {
      head = info;
      return this;
    });
    CompletionStage<?> stage = response;
    stage.whenComplete((ignored, error) -> {
      if (error != null) {
        // HttpClient leaves the connection open after a head that it cannot parse. Only an incomplete future can cancel.
        response.newIncompleteFuture().cancel(true);
        onError(error);
      }
    });
  }

  /** Closes the connection, unless the response has ended. The receiver is not notified. */
  void abort() {
    if (hasEnded.compareAndSet(false, true)) {
      response.cancel(true);
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription started) {
    subscription = started;
    started.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    if (hasEnded.get()) {
      subscription.cancel();
      return;
    }
    try {
      buffers.forEach(this::append);
      int used = receiver.onPart(head, body, length);
      if (used > 0) {
        length -= used;
        System.arraycopy(body, used, body, 0, length);
      }
    } catch (MalformedAnswerException e) {
      subscription.cancel();
      onError(e);
    }
  }

  private void append(ByteBuffer buffer) {
    int newLength = length + buffer.remaining();
    if (newLength > MAX_ANSWER_BYTES) {
      throw new MalformedAnswerException("it has more than " + (MAX_ANSWER_BYTES >> 20) + " MiB");
    }
    if (newLength > body.length) {
      body = Arrays.copyOf(body, Math.min(MAX_ANSWER_BYTES, Math.max(newLength, 2 * body.length)));
    }
    buffer.get(body, length, buffer.remaining());
    length = newLength;
  }

  @Override
  public void onComplete() {
    received.complete(null);
    if (hasEnded.compareAndSet(false, true)) {
      receiver.onEnd(head, body, length);
    }
  }

  @Override
  public void onError(Throwable error) {
    if (hasEnded.compareAndSet(false, true)) {
      boolean breaksOff = head != null && !(error instanceof MalformedAnswerException);
      receiver.onError(breaksOff ? new IOException("the answer breaks off", error) : error);
    }
    received.completeExceptionally(error);
  }

  @Override
  public CompletionStage<Void> getBody() {
    return received;
  }
}
