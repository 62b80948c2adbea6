package io.flotilla.zookeeper.socket;

import io.flotilla.port.budget.Share;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;

/**
 * Cuts the bytes of one connection into frames, and decides when the connection must stop reading. A small frame never waits for
 * other connections. So they cannot keep a client from its pings and its usual requests.
 */
final class Inbox {
  static final int SMALL_FRAME_BYTES = 2 * 1024;
  static final int MAX_UNANSWERED_FRAMES = 1_000;

  /** A request batch is much smaller, so more would not keep the gateway busier. */
  private static final int MAX_UNANSWERED_BYTES = 1 << 20;
  /** The gateway's objects for one request. */
  private static final int AROUND_FRAME_BYTES = 256;
  private static final byte[] NOTHING = new byte[0];

  /** What a connection gets whatever the others hold: the room of one small frame. */
  static final int ALLOWANCE_BYTES = SMALL_FRAME_BYTES + AROUND_FRAME_BYTES;

  private enum State {
    LENGTH,
    /** The length is known, and the frame waits for earlier answers. */
    HELD_BACK,
    AWAITING_ROOM,
    BODY,
    /** The length is not that of a frame. */
    REFUSED,
    CLOSED
  }

  private final Share room;
  private final ReadSizes readSizes;
  private final int maxFrameBytes;
  private final Runnable onRoom;
  private State state = State.LENGTH;
  private boolean isFirst = true;
  private int length;
  /** Of the length, or of the body. */
  private int filledBytes;
  private byte[] body = NOTHING;
  private byte[] unparsed = NOTHING;
  private int unansweredFrames;
  /** The room of the complete frames. */
  private long unansweredBytes;

  /** {@code onRoom} must lead to a later call of {@link #resume}. */
  Inbox(Share room, ReadSizes readSizes, int maxFrameBytes, Runnable onRoom) {
    this.room = room;
    this.readSizes = readSizes;
    this.maxFrameBytes = maxFrameBytes;
    this.onRoom = onRoom;
  }

  /** Returns the frames that are complete now, and keeps the rest of the bytes. */
  List<byte[]> add(ByteBuffer received) {
    ByteBuffer bytes = unparsed.length == 0 ? received
        : ByteBuffer.allocate(unparsed.length + received.remaining()).put(unparsed).put(received).flip();
    List<byte[]> frames = new ArrayList<>();
    boolean hasAdvanced = true;
    while (hasAdvanced) {
      hasAdvanced = switch (state) {
        case LENGTH              -> readLength(bytes);
        case HELD_BACK           -> maybeBeginBody();
        case BODY, AWAITING_ROOM -> readBody(bytes, frames);
        case REFUSED, CLOSED     -> false;
      };
    }
    keep(bytes);
    return frames;
  }

  /** Continues with the bytes that were kept. */
  List<byte[]> resume() {
    return add(ByteBuffer.wrap(NOTHING));
  }

  private boolean readLength(ByteBuffer bytes) {
    for (; filledBytes < Integer.BYTES; filledBytes++) {
      if (!bytes.hasRemaining()) {
        return false;
      }
      length = length << Byte.SIZE | Byte.toUnsignedInt(bytes.get());
    }
    // A handshake has 45 bytes. So the bytes of another protocol take no room.
    boolean isValid = length >= 0 && length <= (isFirst ? SMALL_FRAME_BYTES : maxFrameBytes);
    state = isValid ? State.HELD_BACK : State.REFUSED;
    return true;
  }

  private boolean maybeBeginBody() {
    if (unansweredFrames >= MAX_UNANSWERED_FRAMES || unansweredBytes >= MAX_UNANSWERED_BYTES) {
      return false;
    }
    filledBytes = 0;
    state = State.BODY;
    return true;
  }

  private boolean readBody(ByteBuffer bytes, List<byte[]> frames) {
    int count = Math.min(length - filledBytes, bytes.remaining());
    state = maybeGrowTo(filledBytes + count) ? State.BODY : State.AWAITING_ROOM;
    if (state == State.AWAITING_ROOM) {
      return false;
    }
    bytes.get(body, filledBytes, count);
    filledBytes += count;
    if (filledBytes < length) {
      return false;
    }
    unansweredBytes += AROUND_FRAME_BYTES + length;
    unansweredFrames++;
    frames.add(body);
    body = NOTHING;
    filledBytes = 0;
    isFirst = false;
    state = State.LENGTH;
    return true;
  }

  /** The body doubles as its bytes arrive. So a length alone takes no room. */
  private boolean maybeGrowTo(int arrivedBytes) {
    int capacity = arrivedBytes <= body.length ? body.length : Math.min(length, Math.max(arrivedBytes, 2 * body.length));
    long otherBytes = unansweredBytes + AROUND_FRAME_BYTES;
    if (!room.growTo(otherBytes + capacity, otherBytes + length, onRoom)) {
      return false;
    }
    if (capacity > body.length) {
      body = Arrays.copyOf(body, capacity);
    }
    return true;
  }

  private void keep(ByteBuffer bytes) {
    int count = state == State.REFUSED || state == State.CLOSED ? 0 : bytes.remaining();
    readSizes.addUnparsed((long) count - unparsed.length);
    unparsed = count == 0 ? NOTHING : new byte[count];
    bytes.get(unparsed);
  }

  void onAnswered(int frames, long bytes) {
    if (state != State.CLOSED) {
      long freedBytes = bytes + (long) frames * AROUND_FRAME_BYTES;
      unansweredFrames -= frames;
      unansweredBytes -= freedBytes;
      room.shrink(freedBytes);
    }
  }

  /** Gives all room back. */
  void close() {
    state = State.CLOSED;
    body = NOTHING;
    keep(ByteBuffer.wrap(NOTHING));
    room.close();
    unansweredFrames = 0;
  }

  boolean isPaused() {
    return state == State.HELD_BACK || state == State.AWAITING_ROOM;
  }

  /** The four bytes that stood in the place of a length. Nothing after them is read. */
  OptionalInt refusedLength() {
    return state == State.REFUSED ? OptionalInt.of(length) : OptionalInt.empty();
  }

  /** Whether it waits for the rest of a frame. */
  boolean isInsideFrame() {
    return state == State.BODY;
  }

  int unansweredFrames() {
    return unansweredFrames;
  }
}
