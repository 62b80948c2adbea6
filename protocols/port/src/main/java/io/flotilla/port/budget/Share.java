package io.flotilla.port.budget;

import java.util.List;
import java.util.Optional;

/** What one request, answer or connection holds of a {@link FairBudget}. Once closed, it gets nothing. Thread-safe. */
public final class Share implements AutoCloseable {
  private record Wish(long bytes, boolean isLarge, Runnable onRoom) {}

  private final FairBudget budget;
  private final Account account;
  private final Runnable onStalled;
  private final ClientPace pace = new ClientPace();
  private Part part;
  private Object owner;
  private long allowanceBytes;
  private long roomBytes;
  private boolean isLarge;
  private Optional<Wish> wish = Optional.empty();
  private boolean isClosed;

  Share(FairBudget budget, Account account, Runnable onStalled) {
    this.budget = budget;
    this.account = account;
    this.onStalled = onStalled;
    part = partOfAccount();
    owner = account.owner();
  }

  // Taking room

  /** Returns false if there is no room. */
  public boolean tryGrow(long moreBytes) {
    return budget.locked(() -> grow(moreBytes, moreBytes));
  }

  /**
   * Makes the share hold at least {@code bytes} of a message that has announced {@code finalBytes}. The rest counts only
   * when it arrives, unless the budget is nearly full. Then the share takes all of it now, because half-received messages
   * could otherwise fill the budget, and none could end.
   *
   * @return false if there is no room
   */
  public boolean tryGrowTo(long bytes, long finalBytes) {
    return budget.locked(() -> grow(bytes - held(), finalBytes - held()));
  }

  /**
   * The same, but without room the share waits. A share that already waits keeps its place and its first wish.
   *
   * @param onRoom runs after a result of false, once the share has {@code finalBytes}. It runs on any thread, and must
   *     not block
   */
  public boolean growTo(long bytes, long finalBytes, Runnable onRoom) {
    return budget.locked(() -> {
      if (wish.isPresent()) {
        return false;
      }
      boolean hasGrown = grow(bytes - held(), finalBytes - held());
      if (!hasGrown && !isClosed) {
        wish = Optional.of(new Wish(finalBytes - held(), finalBytes > budget.smallBytes, onRoom));
        part.awaitingRoom.add(this);
      }
      return hasGrown;
    });
  }

  private boolean grow(long moreBytes, long missingBytes) {
    if (!isClosed && moreBytes <= account.spareBytes) {
      take(Math.max(0, moreBytes), false);
      return true;
    }
    boolean becomesLarge = held() + missingBytes > budget.smallBytes;
    followLogin();
    if (!isClosed && !part.hasRoom(owner, becomesLarge, 0)) {
      List<Share> stalled = part.stalled();
      stalled.remove(this);
      part.makeRoom(owner, becomesLarge, stalled);
    }
    boolean hasRoom = !isClosed && part.hasRoom(owner, becomesLarge, 0);
    if (hasRoom) {
      take(part.hasRoom(owner, becomesLarge, missingBytes) ? moreBytes : missingBytes, becomesLarge);
    }
    return hasRoom;
  }

  /** Counts bytes that cannot be refused, even beyond the limit. Other shares then get no room instead. */
  public void overdraw(long moreBytes) {
    budget.runLocked(() -> {
      if (!isClosed) {
        followLogin();
        take(moreBytes, isLarge || held() + moreBytes > budget.smallBytes);
      }
    });
  }

  private void take(long moreBytes, boolean becomesLarge) {
    budget.count(moreBytes);
    if (moreBytes <= account.spareBytes) {
      account.spareBytes -= moreBytes;
      allowanceBytes += moreBytes;
    } else {
      part.add(owner, isLarge, -roomBytes);
      isLarge = becomesLarge;
      roomBytes += moreBytes;
      part.add(owner, isLarge, roomBytes);
    }
  }

  private void followLogin() {
    if (roomBytes == 0 && wish.isEmpty()) {
      owner = account.owner();
      if (part != partOfAccount()) {
        boolean awaitsClient = part.awaitingClient.remove(this);
        part = partOfAccount();
        setAwaitsClient(awaitsClient);
      }
    }
  }

  private Part partOfAccount() {
    return account.isOfStranger() ? budget.strangers : budget.users;
  }

  // Giving room back

  public void shrink(long fewerBytes) {
    budget.runLocked(() -> {
      if (release(Math.min(fewerBytes, held()))) {
        part.admitWaiting();
      }
      if (wish.isPresent() && wish.get().bytes() <= account.spareBytes) {
        part.awaitingRoom.remove(this);
        admit();
      }
    });
  }

  /** Returns whether this has made room for others. */
  private boolean release(long bytes) {
    long ofRoom = Math.min(bytes, roomBytes);
    budget.count(-bytes);
    part.add(owner, isLarge, -ofRoom);
    roomBytes -= ofRoom;
    allowanceBytes -= bytes - ofRoom;
    account.spareBytes += bytes - ofRoom;
    isLarge &= roomBytes > 0;
    if (bytes > 0 && held() == 0) {
      pace.reset(pace.isWaiting() ? budget.clock.getAsLong() : 0);
    }
    return ofRoom > 0;
  }

  @Override
  public void close() {
    budget.runLocked(() -> {
      if (end()) {
        part.admitWaiting();
      }
    });
  }

  private boolean end() {
    isClosed = true;
    if (wish.isPresent()) {
      wish = Optional.empty();
      part.awaitingRoom.remove(this);
    }
    setAwaitsClient(false);
    return release(held());
  }

  // The client's pace

  /** Tells whether only the client can now make the share progress, by sending or by reading. */
  public void setAwaitsClient(boolean awaits) {
    budget.runLocked(() -> {
      if (awaits && !isClosed) {
        part.awaitingClient.add(this);
      } else if (pace.isWaiting()) {
        part.awaitingClient.remove(this);
      }
      if (awaits != pace.isWaiting()) {
        pace.setWaiting(awaits, budget.clock.getAsLong());
      }
    });
  }

  /** The client has sent or read so many bytes. */
  public void onMoved(long bytes) {
    budget.runLocked(() -> pace.onMoved(bytes, budget.clock.getAsLong()));
  }

  public boolean isStalled() {
    return budget.locked(() -> pace.isStalled(budget.clock.getAsLong()));
  }

  // State

  public long bytes() {
    return budget.locked(this::held);
  }

  public boolean awaitsRoom() {
    return budget.locked(() -> wish.isPresent());
  }

  private long held() {
    return allowanceBytes + roomBytes;
  }

  // For the part, which calls these with the lock

  FairBudget budget() {
    return budget;
  }

  Object owner() {
    return owner;
  }

  boolean holdsRoom() {
    return roomBytes > 0;
  }

  boolean wantsLarge() {
    return wish.orElseThrow().isLarge();
  }

  void admit() {
    Wish granted = wish.orElseThrow();
    wish = Optional.empty();
    take(granted.bytes(), granted.isLarge());
    budget.afterUnlock(granted.onRoom());
  }

  void endAsStalled() {
    if (!isClosed) {
      boolean _ = end();
      budget.afterUnlock(onStalled);
    }
  }
}
