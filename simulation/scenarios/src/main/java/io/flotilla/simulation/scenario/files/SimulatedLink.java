package io.flotilla.simulation.scenario.files;

import io.flotilla.files.platform.Link;
import io.flotilla.simulation.world.World;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** One end of a TCP connection. Bytes arrive late but in order, and wait while the network is cut. A sender waits while its window is full. */
final class SimulatedLink implements Link {
  static final Duration RETRANSMISSION = Duration.ofMillis(80);
  private static final int BUFFER_BYTES = 32 * 1024;
  /** What the buffers of two sockets hold. */
  private static final int WINDOW_BYTES = 4 << 20;

  private final SimulatedThreads owner;
  private final World world;
  private final RandomGenerator random;
  private final List<ByteBuffer> unflushed = new ArrayList<>();
  private final Deque<Runnable> inTransit = new ArrayDeque<>();
  private final Deque<ByteBuffer> received = new ArrayDeque<>();
  private SimulatedLink peer;
  private CompletableFuture<Void> news = new CompletableFuture<>();
  private Duration timeout = Duration.ofDays(1);
  /** Sent, and not yet read by the peer. */
  private long unreadBytes;
  private boolean isClosed;
  private boolean hasPeerClosed;

  SimulatedLink(SimulatedThreads owner, RandomGenerator random) {
    this.owner = owner;
    this.world = owner.node.world();
    this.random = random;
  }

  /** Returns the other end. */
  SimulatedLink connectTo(SimulatedThreads other) {
    peer = new SimulatedLink(other, random);
    peer.peer = this;
    return peer;
  }

  @Override
  public void setTimeout(Duration limit) {
    timeout = limit;
  }

  @Override
  public void write(byte[] bytes, int length) throws IOException {
    unflushed.add(ByteBuffer.wrap(Arrays.copyOf(bytes, length)));
    if (length >= BUFFER_BYTES) {
      flush();
    }
  }

  @Override
  public void flush() throws IOException {
    if (!unflushed.isEmpty()) {
      while (unreadBytes >= WINDOW_BYTES) {
        awaitNews("Write");
      }
      checkOpen();
      List<ByteBuffer> sent = List.copyOf(unflushed);
      unreadBytes += sent.stream().mapToLong(ByteBuffer::remaining).sum();
      unflushed.clear();
      owner.sends++;
      transmit(() -> peer.received.addAll(sent));
    }
  }

  @Override
  public void readFully(byte[] into, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      ByteBuffer next = awaitBytes();
      int count = Math.min(next.remaining(), length - done);
      next.get(into, offset + done, count);
      done += count;
      peer.onReadByPeer(count);
      if (!next.hasRemaining()) {
        received.remove();
      }
    }
  }

  private void onReadByPeer(int count) {
    boolean wasFull = unreadBytes >= WINDOW_BYTES;
    unreadBytes -= count;
    if (wasFull) {
      news.complete(null);
    }
  }

  private ByteBuffer awaitBytes() throws IOException {
    while (received.isEmpty()) {
      awaitNews("Read");
    }
    return received.element();
  }

  private void awaitNews(String call) throws IOException {
    checkOpen();
    news = new CompletableFuture<>();
    if (!owner.await(news, timeout)) {
      throw new SocketTimeoutException(call + " timed out");
    }
  }

  private void checkOpen() throws SocketException {
    if (isClosed || hasPeerClosed) {
      throw new SocketException("Connection reset");
    }
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      news.complete(null);
      transmit(() -> peer.hasPeerClosed = true);
    }
  }

  private void transmit(Runnable arrival) {
    inTransit.add(arrival);
    world.after(Duration.ofNanos(random.nextLong(50_000, 1_000_000)), this::deliverOldest);
  }

  private void deliverOldest() {
    if (world.network().isCut(owner.node, peer.owner.node)) {
      world.after(RETRANSMISSION, this::deliverOldest);
    } else {
      inTransit.remove().run();
      peer.news.complete(null);
    }
  }
}
