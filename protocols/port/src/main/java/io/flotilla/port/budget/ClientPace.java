package io.flotilla.port.budget;

/** Adds up how long a share has waited for its client. Only real progress resets the sum, so a trickle does not. */
final class ClientPace {
  private boolean isWaiting;
  private long sinceNanos;
  private long waitedNanos;
  private long movedBytes;

  boolean isWaiting() {
    return isWaiting;
  }

  void setWaiting(boolean waits, long nowNanos) {
    waitedNanos = waitedNanos(nowNanos);
    sinceNanos = nowNanos;
    isWaiting = waits;
  }

  void onMoved(long bytes, long nowNanos) {
    movedBytes += bytes;
    if (movedBytes >= FairBudget.PROGRESS_BYTES) {
      reset(nowNanos);
    }
  }

  void reset(long nowNanos) {
    sinceNanos = nowNanos;
    waitedNanos = 0;
    movedBytes = 0;
  }

  boolean isStalled(long nowNanos) {
    return isWaiting && waitedNanos(nowNanos) >= FairBudget.STALL.toNanos();
  }

  private long waitedNanos(long nowNanos) {
    return waitedNanos + (isWaiting ? nowNanos - sinceNanos : 0);
  }
}
