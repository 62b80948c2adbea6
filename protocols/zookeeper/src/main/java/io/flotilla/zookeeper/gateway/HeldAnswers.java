package io.flotilla.zookeeper.gateway;

import io.flotilla.port.budget.Account;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.port.budget.Share;
import io.flotilla.port.budget.User;
import java.util.concurrent.Executor;

/**
 * A connection's share of the memory for answers that have not yet gone to the socket, because they wait for pieces, for
 * the feed or for a renewal. It covers the outbox, and the request batch in progress.
 */
final class HeldAnswers {
  /** Other clients cannot keep a connection from the answers to its usual requests. */
  static final int ALLOWANCE_BYTES = 2 * 1024;

  private final Account account;
  private final Share share;
  private final Executor soon;
  private long outboxBytes;
  private boolean isClosed;

  HeldAnswers(FairBudget budget, User user, Executor soon) {
    this.soon = soon;
    account = budget.newAccount(user);
    share = account.newShare();
  }

  void logIn(User user) {
    account.logIn(user);
  }

  /** Takes room for the answers of a request batch. If this returns false, {@code onRoom} runs when the room has been taken. */
  boolean reserve(long batchBytes, Runnable onRoom) {
    if (tryReserve(batchBytes)) {
      return true;
    }
    long bytes = outboxBytes + batchBytes;
    resize(outboxBytes);
    return share.growTo(bytes, bytes, () -> soon.execute(onRoom));
  }

  /** Takes the room only if it is free now. */
  boolean tryReserve(long batchBytes) {
    long bytes = outboxBytes + batchBytes;
    boolean hasRoom = !share.awaitsRoom() && share.tryGrowTo(bytes, bytes);
    if (hasRoom) {
      resize(bytes);
    }
    return hasRoom;
  }

  /** The answers of the request batch are in the outbox, which has so many bytes of answers. */
  void onDelivered(long heldBytes) {
    outboxBytes = heldBytes;
    resize(heldBytes);
  }

  void onOutboxChanged(long heldBytes) {
    if (heldBytes != outboxBytes) {
      resize(share.bytes() - outboxBytes + heldBytes);
      outboxBytes = heldBytes;
    }
  }

  private void resize(long bytes) {
    long moreBytes = bytes - share.bytes();
    if (moreBytes > 0) {
      share.overdraw(moreBytes);
    } else if (moreBytes < 0) {
      share.shrink(-moreBytes);
    }
  }

  boolean isWaiting() {
    return share.awaitsRoom();
  }

  boolean isClosed() {
    return isClosed;
  }

  void close() {
    isClosed = true;
    share.close();
  }
}
