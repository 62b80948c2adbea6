package io.flotilla.etcd.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Optional;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Translates one message from Protobuf's bytes to JSON, piece by piece. So a list of a gigabyte needs only the memory
 * of a page. A piece may end between any two fields, also inside a nested message. The values of a repeated field must
 * follow each other.
 */
public final class JsonOutput {
  /** A message whose end has not been reached. */
  private static final class Open {
    final Schema schema;
    final long endOffset;
    Optional<Schema.Slot> latest = Optional.empty();

    Open(Class<?> type, long endOffset) {
      this.schema = Schema.of(type);
      this.endOffset = endOffset;
    }
  }

  private final Deque<Open> open = new ArrayDeque<>();
  private ByteArrayOutputStream out = new ByteArrayOutputStream();
  private ByteBuffer in = ByteBuffer.allocate(0);
  private long pieceOffset;
  /** Of the field of bytes that has begun. */
  private long unwrittenBytes;

  public JsonOutput(Class<?> type, long messageBytes) {
    enter(type, messageBytes);
  }

  /** The text as a string of JSON. */
  public static String quoted(String text) {
    return '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(text)) + '"';
  }

  /** Returns the JSON that the next piece adds. */
  public byte[] translate(byte[] piece) {
    begin(piece);
    return next(Integer.MAX_VALUE);
  }

  /** Takes the next piece, whose JSON then comes in slices. The previous one must be used up. */
  public void begin(byte[] piece) {
    in = ByteBuffer.wrap(piece);
    leaveEnded();
  }

  public boolean hasNext() {
    return in.hasRemaining() || out.size() > 0;
  }

  /** Returns the next slice, of about this size. A large value is cut too. */
  public byte[] next(int sliceBytes) {
    while (in.hasRemaining() && out.size() < sliceBytes) {
      if (unwrittenBytes == 0) {
        Schema.Slot slot = open.getLast().schema.withNumber(ProtobufReader.readVarint(in) >>> Protobuf.TYPE_BITS)
            .orElseThrow();
        beginValue(open.getLast(), slot);
        writeValue(slot);
      } else {
        writeBase64(sliceBytes);
      }
      leaveEnded();
    }
    if (!in.hasRemaining()) {
      pieceOffset += in.limit();
      in = ByteBuffer.allocate(0);
    }
    byte[] json = out.toByteArray();
    out = new ByteArrayOutputStream(); // Otherwise an idle stream would keep the capacity of its largest response.
    return json;
  }

  /** Returns the rest of the JSON, for a message whose length was not known. */
  public byte[] finish() {
    endField(open.removeLast());
    write("}");
    return next(0);
  }

  private void beginValue(Open message, Schema.Slot slot) {
    if (slot.isRepeated() && message.latest.filter(latest -> latest.number() == slot.number()).isPresent()) {
      write(",");
      return;
    }
    endField(message);
    write((message.latest.isPresent() ? ",\"" : "\"") + slot.name() + (slot.isRepeated() ? "\":[" : "\":"));
    message.latest = Optional.of(slot);
  }

  private void writeValue(Schema.Slot slot) {
    long number = ProtobufReader.readVarint(in);
    switch (slot.kind()) {
      case NUMBER -> write(slot.has32Bits() ? Long.toString(number) : "\"" + number + "\"");
      case FLAG -> write(Boolean.toString(number != 0));
      case ENUM -> write("\"" + slot.constantOf(number) + "\"");
      case TEXT -> write(quoted(new String(ProtobufReader.readBytes(in, number), UTF_8)));
      case MESSAGE -> enter(slot.type(), pieceOffset + in.position() + number);
      case BYTES -> {
        unwrittenBytes = number;
        write(number == 0 ? "\"\"" : "\"");
      }
    }
  }

  /** Base64 turns three bytes into four, so only the end of a value may have another length. */
  private void writeBase64(int sliceBytes) {
    long count = Math.min(unwrittenBytes, Math.max(1, sliceBytes / 4) * 3L);
    out.writeBytes(Base64.getEncoder().encode(ProtobufReader.readBytes(in, count)));
    unwrittenBytes -= count;
    write(unwrittenBytes == 0 ? "\"" : "");
  }

  private void enter(Class<?> type, long endOffset) {
    open.add(new Open(type, endOffset));
    write("{");
  }

  private void leaveEnded() {
    while (!open.isEmpty() && open.getLast().endOffset == pieceOffset + in.position()) {
      endField(open.removeLast());
      write("}");
    }
  }

  private void endField(Open message) {
    if (message.latest.filter(Schema.Slot::isRepeated).isPresent()) {
      write("]");
    }
  }

  private void write(String text) {
    out.writeBytes(text.getBytes(UTF_8));
  }
}
