package io.flotilla.etcd.gateway;

import io.flotilla.etcd.wire.Protobuf;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A response, or some of its fields. Its size is known, but parts of it may be read only when the client can take them.
 * Immutable.
 */
final class Body {
  static final Body EMPTY = new Body(List.of());

  sealed interface Part {
    long sizeBytes();
  }

  record Ready(byte[] bytes) implements Part {
    @Override
    public long sizeBytes() {
      return bytes.length;
    }
  }

  /** Each call of {@code pages} returns the next piece, which may be empty, until they have this size together. */
  record Later(long sizeBytes, Supplier<CompletionStage<byte[]>> pages) implements Part {}

  private final List<Part> parts;

  private Body(List<Part> parts) {
    this.parts = parts;
  }

  static Body of(byte[] bytes) {
    return new Body(List.of(new Ready(bytes)));
  }

  static Body of(Record message) {
    return of(Protobuf.encode(message));
  }

  static Body later(long sizeBytes, Supplier<CompletionStage<byte[]>> pages) {
    return sizeBytes == 0 ? EMPTY : new Body(List.of(new Later(sizeBytes, pages)));
  }

  Body plus(Body more) {
    List<Part> all = new ArrayList<>(parts);
    all.addAll(more.parts);
    return new Body(all);
  }

  /** This message as a field of another one. */
  Body inField(int number) {
    return of(Protobuf.fieldHead(number, sizeBytes())).plus(this);
  }

  long sizeBytes() {
    long bytes = 0;
    for (Part part : parts) {
      bytes += part.sizeBytes();
    }
    return bytes;
  }

  /** The memory that it takes now. */
  long readyBytes() {
    long bytes = 0;
    for (Part part : parts) {
      bytes += part instanceof Ready ? part.sizeBytes() : 0;
    }
    return bytes;
  }

  /** All parts must be ready. */
  void measure(Sink.Meter meter) {
    for (Part part : parts) {
      meter.add(((Ready) part).bytes());
    }
  }

  /** Neighbours that are ready become one part, so that a small response is one write. Larger parts are not copied. */
  List<Part> joinedParts(long maxJoinedBytes) {
    if (parts.size() == 1) {
      return parts;
    }
    List<Part> joined = new ArrayList<>();
    ByteArrayOutputStream ready = new ByteArrayOutputStream();
    for (Part part : parts) {
      if (part instanceof Ready(byte[] bytes) && bytes.length <= maxJoinedBytes) {
        ready.writeBytes(bytes);
      } else {
        moveTo(joined, ready);
        joined.add(part);
      }
    }
    moveTo(joined, ready);
    return joined;
  }

  private static void moveTo(List<Part> joined, ByteArrayOutputStream ready) {
    if (ready.size() > 0) {
      joined.add(new Ready(ready.toByteArray()));
      ready.reset();
    }
  }
}
