package io.flotilla.http;

import io.flotilla.port.budget.Account;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.port.budget.Share;
import io.flotilla.port.budget.User;

/**
 * What one request holds of the server's {@link FairBudget}. A request that finds no room is refused, because REST has an
 * answer for "try again later". Thread-safe.
 */
public final class CallMemory {
  /** A body of this size is never refused, and such a response is not counted. The limit of connections bounds their sum. */
  static final int SMALL_BYTES = 16 * 1024;

  private final Account account;
  private final Runnable disconnect;
  private final Share response;

  /** {@code disconnect} closes the connection of a client that has stalled. Any thread may run it. */
  public CallMemory(FairBudget budget, Runnable disconnect) {
    this.disconnect = disconnect;
    account = budget.newAccount(User.STRANGER);
    response = account.newShare(disconnect);
  }

  public void logIn(Caller caller) {
    account.logIn(User.admitted(caller.name()));
  }

  /** The server closes it when the response has been sent, or never will be. */
  public Share ofResponse() {
    return response;
  }

  /** The caller must close it. A body may outlive its connection, because its write goes on. */
  Share newShareOfBody() {
    return account.newShare(disconnect);
  }

  /** Throws a {@link RefusedException} (503) unless a share has got room for so many bytes. */
  static void throwUnless(boolean hasRoom, long bytes) {
    if (!hasRoom) {
      throw Problem.unavailable(("overloaded: other requests and responses hold too much of "
          + "flotilla.http.max-request-bytes-in-flight, so there is no room for %d bytes").formatted(bytes), 1)
          .dueToLimit("flotilla.http.max-request-bytes-in-flight").refused();
    }
  }
}
