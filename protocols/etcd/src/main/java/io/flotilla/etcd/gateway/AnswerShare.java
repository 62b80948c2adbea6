package io.flotilla.etcd.gateway;

import io.flotilla.etcd.gateway.GatewayMessage.ClientStalled;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.port.budget.Account;
import io.flotilla.port.budget.Share;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** What one call holds of the memory for answers. While it holds any, the call must make progress, or counts as stalled. */
final class AnswerShare {
  private final Account account;
  private final Share share;
  private final SharedEvents sharedEvents;
  private final Self self;
  private final Runnable endCall;
  private final List<SharedEvents.Events> events = new ArrayList<>();
  /** With the events for which another call pays. */
  private long heldBytes;
  private boolean isClosed;

  AnswerShare(Account account, SharedEvents sharedEvents, Self self, Runnable endCall) {
    this.account = account;
    this.sharedEvents = sharedEvents;
    this.self = self;
    this.endCall = endCall;
    share = account.newShare(() -> self.tell(new ClientStalled(this)));
  }

  long heldBytes() {
    return heldBytes;
  }

  /** Counts memory until it is released, or until the call ends. A negative number releases it. */
  void add(long bytes) {
    if (!isClosed && bytes != 0) {
      pay(bytes);
      count(bytes);
    }
  }

  /** Like {@link #add}, for bytes that other streams may be sending too. */
  SharedEvents.Events hold(byte[] bytes) {
    EtcdError.CANCELLED.unless(!isClosed);
    events.add(sharedEvents.hold(this, bytes));
    count(bytes.length);
    return events.getLast();
  }

  void release(SharedEvents.Events sent) {
    if (events.remove(sent)) {
      sharedEvents.release(this, sent);
      count(-sent.bytes.length);
    }
  }

  void pay(long bytes) {
    if (bytes > 0) {
      share.overdraw(bytes);
    } else {
      share.shrink(-bytes);
    }
  }

  private void count(long bytes) {
    boolean wasEmpty = heldBytes == 0;
    heldBytes += bytes;
    if (wasEmpty || heldBytes == 0) {
      share.setAwaitsClient(wasEmpty);
    }
  }

  /** May be called on any thread. */
  void onSent(long bytes) {
    share.onMoved(bytes);
  }

  /** Whether the call may keep a page that has just arrived. */
  boolean hasRoomFor(long bytes) {
    boolean hasRoom = share.tryGrow(bytes);
    if (hasRoom) {
      share.shrink(bytes);
    }
    return hasRoom;
  }

  /**
   * Reserves room for a page. It is a share of its own, because a stream may wait for several pages. It is as large as the
   * call will be, so that a large call cannot grow in the room for small ones.
   *
   * @param hasRoom is completed by a later message
   */
  Share reserve(long bytes, CompletableFuture<Void> hasRoom) {
    Share room = account.newShare();
    long allBytes = share.bytes() + bytes;
    if (room.growTo(allBytes, allBytes, () -> self.completeLater(hasRoom))) {
      self.completeLater(hasRoom);
    }
    return room;
  }

  /** Shared events leave the memory only with their last holder, so the other stalled ones end too. */
  void onStalled() {
    Set<AnswerShare> stalled = new LinkedHashSet<>(List.of(this));
    events.forEach(held -> held.holders().stream().filter(other -> other.share.isStalled()).forEach(stalled::add));
    stalled.forEach(each -> each.endCall.run());
  }

  void close() {
    List.copyOf(events).forEach(this::release);
    isClosed = true;
    heldBytes = 0;
    share.close();
  }
}
