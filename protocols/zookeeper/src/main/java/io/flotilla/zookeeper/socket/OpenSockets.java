package io.flotilla.zookeeper.socket;

import io.flotilla.port.PacedTasks;
import io.flotilla.port.TcpServer;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.port.budget.Holdings;
import io.flotilla.traffic.Tenant;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/** The open connections of the port, and the limits that they share. */
final class OpenSockets {
  /** Netty's objects for one write. They are larger than the answer to a ping. */
  private static final int AROUND_WRITE_BYTES = 512;

  private final PortSettings settings;
  /** Not the JVM's shared pool, so that its use can be measured. One arena of each kind is enough for one thread. */
  private final PooledByteBufAllocator buffers =
      new PooledByteBufAllocator(true, 1, 1, PooledByteBufAllocator.defaultPageSize(), PooledByteBufAllocator.defaultMaxOrder(),
          PooledByteBufAllocator.defaultSmallCacheSize(), PooledByteBufAllocator.defaultNormalCacheSize(), false);
  private final PacedTasks tasks = new PacedTasks();
  private final FairBudget room;
  private final ReadSizes readSizes;
  private final Holdings holdings = new Holdings("flotilla.zookeeper.max-connections");
  private final Set<NettySocket> open = new HashSet<>();
  /** The connections beyond the limit, oldest first. They may send a four-letter word, or log in and displace another. */
  private final SequencedSet<NettySocket> spare = new LinkedHashSet<>();
  /** The connections with unsent bytes. The first one has waited longest for its client. */
  private final SequencedSet<NettySocket> sending = new LinkedHashSet<>();
  private final Map<CloseReason, Long> closed = new EnumMap<>(CloseReason.class);
  private long unsentBytes;
  private long receivedFrames;
  private long sentFrames;

  OpenSockets(PortSettings settings) {
    this.settings = settings;
    room = new FairBudget(settings.maxBytesInFlight(), Inbox.ALLOWANCE_BYTES, System::nanoTime);
    readSizes = new ReadSizes(settings.maxUnparsedBytes());
  }

  ByteBufAllocator buffers() {
    return buffers;
  }

  PacedTasks tasks() {
    return tasks;
  }

  FairBudget room() {
    return room;
  }

  ReadSizes readSizes() {
    return readSizes;
  }

  /** False if the port has too many connections. */
  boolean maybeAdd(NettySocket socket) {
    return settings.connections().tryHold(open.size() + 1L) && open.add(socket);
  }

  /** The oldest spare connection makes room, so silent ones cannot lock a probe out. */
  void addSpare(NettySocket socket) {
    if (spare.size() == TcpServer.SPARE_CONNECTIONS) {
      spare.removeFirst().abort(CloseReason.TOO_MANY_CONNECTIONS);
    }
    spare.add(socket);
  }

  Holdings holdings() {
    return holdings;
  }

  /** Gives a spare connection a place that has become free, or that of a user with more than a fair part. */
  boolean maybePromote(NettySocket socket, Tenant tenant) {
    boolean hasPlace = maybeAdd(socket) || holdings.maybeDisplaceFor(tenant, 1);
    if (hasPlace) {
      spare.remove(socket);
      open.add(socket);
    }
    return hasPlace;
  }

  boolean isSpare(NettySocket socket) {
    return spare.contains(socket);
  }

  void onClosed(NettySocket socket, CloseReason reason) {
    open.remove(socket);
    var _ = settings.connections().holdUpTo(open.size());
    spare.remove(socket);
    closed.merge(reason, 1L, Long::sum);
  }

  void onReceived(int frames) {
    receivedFrames += frames;
  }

  /** Makes room before the buffer is allocated. A small request can have a large answer, so pausing the reads is not enough. */
  void onWriting(int frames, long bytes) {
    sentFrames += frames;
    unsentBytes += AROUND_WRITE_BYTES + bytes;
    while (unsentBytes > settings.maxUnsentBytes() && !sending.isEmpty()) {
      sending.removeFirst().abort(CloseReason.SLOW_READER);
    }
  }

  /** The operating system has not taken all that the connection has written. */
  void onBlocked(NettySocket socket) {
    sending.add(socket);
  }

  void onWritten(NettySocket socket, long bytes, boolean hasMore) {
    unsentBytes -= AROUND_WRITE_BYTES + bytes;
    if (sending.remove(socket) && hasMore) {
      sending.add(socket);
    }
  }

  void closeAll(CloseReason reason) {
    List.copyOf(spare).forEach(socket -> socket.abort(reason));
    List.copyOf(open).forEach(socket -> socket.abort(reason));
  }

  PortStatus status() {
    long unansweredFrames = open.stream().mapToLong(NettySocket::unansweredFrames).sum();
    long bufferBytes = buffers.pinnedHeapMemory() + buffers.pinnedDirectMemory();
    long requestBytes = room.heldBytes() + readSizes.unparsedBytes();
    return new PortStatus(open.size(), unansweredFrames, requestBytes, bufferBytes, receivedFrames, sentFrames, closed);
  }
}
