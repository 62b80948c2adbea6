package io.flotilla.node.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;

/**
 * The sending side of a connection to another node. It takes messages only while bytes have arrived recently. So if a
 * firewall or a busy thread stops the link, few messages are lost before the sender uses remoting. Thread-safe.
 */
final class NodeLink {
  /** The objects of a waiting frame, and its header. */
  private static final int AROUND_FRAME_BYTES = 192;
  /** The waiting frames are copied into direct memory in pieces of about this size. */
  private static final int WRITE_BYTES = 64 << 10;

  private final Channel channel;
  private final LinkSettings settings;
  private final BooleanSupplier isLoopHeld;
  private final Deque<Frame> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private boolean isFlushDue;
  private long heardNanos = System.nanoTime();
  private long sentNanos = heardNanos;
  /** Empty if bytes have arrived since the last ping. */
  private OptionalLong pingedNanos = OptionalLong.empty();

  NodeLink(Channel channel, LinkSettings settings, BooleanSupplier isLoopHeld) {
    this.channel = channel;
    this.settings = settings;
    this.isLoopHeld = isLoopHeld;
  }

  boolean isOpen() {
    return channel.isActive();
  }

  /** Whether a message may be sent now. After a silence, this also asks the other node for a sign of life. */
  synchronized boolean maySend() {
    long nowNanos = System.nanoTime();
    long silentNanos = nowNanos - heardNanos;
    if (silentNanos > settings.pingAfterNanos() && pingedNanos.isEmpty() && maybeSend(new Frame.Ping())) {
      pingedNanos = OptionalLong.of(nowNanos);
    }
    return silentNanos <= settings.leaveAfterNanos() && !isLoopHeld.getAsBoolean();
  }

  /** Unlike {@link #maySend}, this is also true for a link that is silent because it had nothing to carry. */
  synchronized boolean works() {
    long owedNanos = System.nanoTime() - pingedNanos.orElse(heardNanos);
    boolean isIdle = pingedNanos.isEmpty() && waiting.isEmpty();
    return isOpen() && (isIdle || owedNanos < settings.electionTimeout().toNanos());
  }

  synchronized void onHeard() {
    heardNanos = System.nanoTime();
    pingedNanos = OptionalLong.empty();
  }

  /** On a slow network, a ping may wait behind a long frame. Without this pong, the sender would leave a working link. */
  synchronized void onPartOfFrame() {
    if (System.nanoTime() - sentNanos > settings.pingAfterNanos() / 2) {
      boolean _ = maybeSend(new Frame.Pong());
    }
  }

  /** Queues the frame, unless the queue is full. All frames are written together, after the loop's waiting tasks. */
  synchronized boolean maybeSend(Frame frame) {
    if (waitingBytes + sizeOf(frame) > settings.maxQueuedBytes() || !maybeScheduleFlush()) {
      return false;
    }
    waiting.add(frame);
    waitingBytes += sizeOf(frame);
    sentNanos = System.nanoTime();
    return true;
  }

  private boolean maybeScheduleFlush() {
    try {
      if (!isFlushDue) {
        channel.eventLoop().execute(this::flush);
        isFlushDue = true;
      }
      return true;
    } catch (RejectedExecutionException _) {
      return false; // The node has stopped.
    }
  }

  /** Writes as much as the socket takes. Only the connection's thread may call this. */
  void flush() {
    while (channel.isWritable()) {
      List<Frame> frames = takeFrames();
      if (frames.isEmpty()) {
        return;
      }
      int bytes = 0;
      for (Frame frame : frames) {
        bytes += sizeOf(frame);
      }
      ByteBuf out = channel.alloc().ioBuffer(bytes);
      for (Frame frame : frames) {
        Frames.write(frame, out);
      }
      var _ = channel.writeAndFlush(out, channel.voidPromise());
    }
  }

  private synchronized List<Frame> takeFrames() {
    List<Frame> frames = new ArrayList<>();
    long bytesBefore = waitingBytes;
    while (!waiting.isEmpty() && bytesBefore - waitingBytes < WRITE_BYTES) {
      waitingBytes -= sizeOf(waiting.getFirst());
      frames.add(waiting.removeFirst());
    }
    isFlushDue = !frames.isEmpty();
    return frames;
  }

  /** Releases the frames that were not sent. */
  synchronized void onClosed() {
    waiting.clear();
    waitingBytes = 0;
  }

  private static int sizeOf(Frame frame) {
    return AROUND_FRAME_BYTES + (frame instanceof Frame.Message message ? message.content().remaining() : 0);
  }
}
