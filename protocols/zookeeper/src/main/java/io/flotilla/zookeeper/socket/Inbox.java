package io.flotilla.zookeeper.socket;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Cuts the bytes of one connection into frames, and decides when the connection must stop reading. A small frame never waits for
 * other connections. So they cannot keep a client from its pings and its usual requests.
 */
final class Inbox implements RequestMemory.Waiter {
  static final int SMALL_FRAME_BYTES = 2 * 1024;
  static final int MAX_UNANSWERED_FRAMES = 1_000;

  /** A request batch is much smaller, so more would not keep the gateway busier. */
  private static final int MAX_UNANSWERED_BYTES = 1 << 20;
  /** The gateway's objects for one request. */
  private static final int AROUND_FRAME_BYTES = 256;
  private static final byte[] NOTHING = new byte[0];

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

  private final RequestMemory room;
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
  /** What this connection has taken of the node's room. */
  private long takenBytes;

  /** {@code onRoom} must lead to a later call of {@link #resume}. */
  Inbox(RequestMemory room, int maxFrameBytes, Runnable onRoom) {
    this.room = room;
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
        case LENGTH                         -> readLength(bytes);
        case HELD_BACK                      -> maybeBeginBody();
        case BODY                           -> readBody(bytes, frames);
        case AWAITING_ROOM, REFUSED, CLOSED -> false;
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
    if (unansweredFrames >= MAX_UNANSWERED_FRAMES || takenBytes >= MAX_UNANSWERED_BYTES) {
      return false;
    }
    if (room.hasRoom() || (unansweredFrames == 0 && !isLarge())) {
      beginBody();
      return true;
    }
    if (unansweredFrames == 0) {
      state = State.AWAITING_ROOM;
      room.await(this);
    }
    return false;
  }

  /** A large frame takes all its room at once. Otherwise half-received frames could fill the node, and none could end. */
  private void beginBody() {
    take(isLarge() ? length : 0);
    body = new byte[length];
    filledBytes = 0;
    state = State.BODY;
  }

  private boolean readBody(ByteBuffer bytes, List<byte[]> frames) {
    int count = Math.min(length - filledBytes, bytes.remaining());
    bytes.get(body, filledBytes, count);
    filledBytes += count;
    if (filledBytes < length) {
      return false;
    }
    take(AROUND_FRAME_BYTES + (isLarge() ? 0 : length));
    unansweredFrames++;
    frames.add(body);
    body = NOTHING;
    filledBytes = 0;
    isFirst = false;
    state = State.LENGTH;
    return true;
  }

  private void take(int bytes) {
    takenBytes += bytes;
    room.take(bytes);
  }

  private void keep(ByteBuffer bytes) {
    int count = state == State.REFUSED || state == State.CLOSED ? 0 : bytes.remaining();
    room.addUnparsed((long) count - unparsed.length);
    unparsed = count == 0 ? NOTHING : new byte[count];
    bytes.get(unparsed);
  }

  private boolean isLarge() {
    return length > SMALL_FRAME_BYTES;
  }

  @Override
  public void onRoom() {
    beginBody();
    onRoom.run();
  }

  void onAnswered(int frames, long bytes) {
    if (state != State.CLOSED) {
      long freedBytes = bytes + (long) frames * AROUND_FRAME_BYTES;
      unansweredFrames -= frames;
      takenBytes -= freedBytes;
      room.release(freedBytes);
    }
  }

  /** Gives all room back. */
  void close() {
    state = State.CLOSED;
    body = NOTHING;
    keep(ByteBuffer.wrap(NOTHING));
    room.forget(this);
    room.release(takenBytes);
    takenBytes = 0;
    unansweredFrames = 0;
  }

  boolean isPaused() {
    return state == State.HELD_BACK || state == State.AWAITING_ROOM;
  }

  /** The four bytes that stood in the place of a length. Nothing after them is read. */
  OptionalInt refusedLength() {
    return state == State.REFUSED ? OptionalInt.of(length) : OptionalInt.empty();
  }

  /** Whether it holds room for a frame that has not arrived completely. */
  boolean isInsideLargeFrame() {
    return state == State.BODY && isLarge();
  }

  int unansweredFrames() {
    return unansweredFrames;
  }

  boolean holdsRoom() {
    return takenBytes > SMALL_FRAME_BYTES;
  }
}
