package io.flotilla.node.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The sending side of a connection to another node. It takes messages only while that node is known to have read
 * from it recently. So if a firewall or a busy thread stops the link, even in only one direction, few messages are lost
 * before the sender uses remoting. Thread-safe.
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
  /** When the other node last received bytes, as far as its frames have said. */
  private long deliveredNanos = heardNanos;
  /** Empty if the other node has received bytes since the last ping. */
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
    long unconfirmedNanos = nowNanos - deliveredNanos;
    if (unconfirmedNanos > settings.pingAfterNanos() && pingedNanos.isEmpty() && maybeAdd(new Frame.Ping())) {
      pingedNanos = OptionalLong.of(nowNanos);
    }
    return unconfirmedNanos <= settings.leaveAfterNanos() && !isLoopHeld.getAsBoolean();
  }

  /** Unlike {@link #maySend}, this is also true for a link that is silent because it had nothing to carry. */
  synchronized boolean works() {
    long owedNanos = pingedNanos.isPresent() ? System.nanoTime() - pingedNanos.getAsLong() : 0;
    return isOpen() && owedNanos < settings.electionTimeout().toNanos();
  }

  /** A frame has arrived, whose sender had received nothing for this time. */
  synchronized void onFrame(int silenceMillis) {
    heardNanos = System.nanoTime();
    deliveredNanos = heardNanos - TimeUnit.MILLISECONDS.toNanos(silenceMillis);
    if (pingedNanos.isPresent() && deliveredNanos - pingedNanos.getAsLong() >= 0) {
      pingedNanos = OptionalLong.empty();
    }
  }

  /** On a slow network, a ping may wait behind a long frame. Without this pong, the sender would leave a working link. */
  synchronized void onPartOfFrame() {
    heardNanos = System.nanoTime();
    if (heardNanos - sentNanos > settings.pingAfterNanos() / 2) {
      boolean _ = maybeSend(new Frame.Pong());
    }
  }

  /** Queues the frame, unless the queue is full. All frames are written together, after the loop's waiting tasks. */
  synchronized boolean maybeSend(Frame frame) {
    return waitingBytes + sizeOf(frame) <= settings.maxQueuedBytes() && maybeAdd(frame);
  }

  private boolean maybeAdd(Frame frame) {
    if (!maybeScheduleFlush()) {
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
      int silenceMillis = silenceMillis();
      for (Frame frame : frames) {
        Frames.write(frame, silenceMillis, out);
      }
      var _ = channel.writeAndFlush(out, channel.voidPromise());
    }
  }

  private synchronized int silenceMillis() {
    return Math.clamp(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - heardNanos), 0, Integer.MAX_VALUE);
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
