package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.traffic.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** One response on its way to the sink. From its creation, the call holds the parts that are ready. */
final class Response {
  private static final EtcdError TOO_LARGE = EtcdError.refusal(Code.RESOURCE_EXHAUSTED, Refusal.Kind.LIMIT,
      "the response would be larger than 2 GiB; ask for pages with a limit");

  /** A larger answer stays in its parts. Otherwise copying it, or translating it to JSON, would hold the thread. */
  private static final long MAX_JOINED_BYTES = 2 * Pacer.PIECE_BYTES;

  /** Bytes that count until {@code release} runs. */
  private record Held(byte[] bytes, Runnable release) {}

  private final Call call;
  private final long sizeBytes;
  private final long wireBytes;
  private final boolean endsCall;
  private final List<Supplier<CompletionStage<Void>>> steps = new ArrayList<>();
  private final List<Held> ready = new ArrayList<>();
  private long offset;

  /** {@code wireBytes} is what the sink's {@link Sink.Meter} has measured for the body. */
  Response(Call call, Body body, long wireBytes, boolean endsCall) {
    this.call = call;
    this.sizeBytes = body.sizeBytes();
    this.wireBytes = wireBytes;
    this.endsCall = endsCall;
    boolean joinsAll = endsCall && body.readyBytes() <= MAX_JOINED_BYTES;
    for (Body.Part part : body.joinedParts(joinsAll ? Long.MAX_VALUE : Call.SMALL_BYTES)) {
      switch (part) {
        case Body.Ready(byte[] bytes) -> {
          Held held = hold(bytes);
          ready.add(held);
          steps.add(() -> write(held));
        }
        case Body.Later later -> steps.add(() -> write(later, later.sizeBytes()));
      }
    }
  }

  private Held hold(byte[] bytes) {
    if (isUncounted(bytes)) {
      return new Held(bytes, () -> { });
    }
    if (!endsCall && bytes.length > Call.SMALL_BYTES && !call.isEnded()) {
      SharedEvents.Events events = call.memory.hold(bytes);
      return new Held(events.bytes, () -> call.memory.release(events));
    }
    int length = bytes.length;
    call.hold(length);
    return new Held(bytes, () -> call.release(length));
  }

  private boolean isUncounted(byte[] bytes) {
    return endsCall && offset + bytes.length == sizeBytes && bytes.length <= Call.SMALL_BYTES;
  }

  /** For a response that is no longer wanted. */
  void drop() {
    ready.forEach(held -> held.release().run());
  }

  /** Each part leaves the memory once it is sent, so this method keeps no reference to it. */
  CompletionStage<Void> write() {
    TOO_LARGE.unless(sizeBytes <= Integer.MAX_VALUE);
    CompletionStage<Void> written = completedFuture(null);
    for (Supplier<CompletionStage<Void>> step : steps) {
      written = written.thenCompose(_ -> step.get());
    }
    steps.clear();
    ready.clear();
    return written;
  }

  private CompletionStage<Void> write(Body.Later later, long leftBytes) {
    return leftBytes == 0 ? completedFuture(null) : later.pages().get().thenCompose(bytes -> {
      int length = bytes.length;
      if (length > leftBytes) {
        throw new IllegalStateException("a page has %d bytes, but only %d were left".formatted(length, leftBytes));
      }
      return write(hold(bytes)).thenCompose(_ -> write(later, leftBytes - length));
    });
  }

  private CompletionStage<Void> write(Held held) {
    call.requireOpen();
    byte[] bytes = held.bytes();
    boolean isEnd = endsCall && offset + bytes.length == sizeBytes;
    CompletionStage<Void> written = call.sink.write(new Sink.Piece(bytes, offset, sizeBytes, wireBytes, isEnd));
    offset += bytes.length;
    return isEnd && bytes.length <= Call.SMALL_BYTES ? completedFuture(null) : call.self.adopt(written).thenRun(() -> {
      call.memory.onSent(bytes.length);
      held.release().run();
    });
  }
}
