package io.flotilla.http;

import io.flotilla.port.budget.Share;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Responses to reads. A large response counts against the memory budget until the client has received it. The server copies only a small
 * part at a time, so a slow client cannot hold more memory than was reserved for it.
 */
public final class ReadAnswers {
  /** Enough for the results of a batch that reads no values. */
  private static final int WRITE_RESULTS_BYTES = 128 * 1024;

  private final Share share;

  public ReadAnswers(Share share) {
    this.share = share;
  }

  /** Builds a response that needs this much memory. Throws a {@link RefusedException} (503) if the budget has no room for it. */
  public Response within(long bytes, Supplier<Response> response) {
    if (bytes > CallMemory.SMALL_BYTES) {
      CallMemory.throwUnless(share.tryGrow(bytes), bytes);
    }
    return response.get();
  }

  /** Builds a response on another thread. The page's bytes count while it waits for that thread, or are refused as by {@link #within}. */
  public CompletionStage<Response> later(long pageBytes, Supplier<Response> response, Executor thread) {
    CallMemory.throwUnless(share.tryGrow(pageBytes), pageBytes);
    return CompletableFuture.supplyAsync(() -> {
      share.shrink(pageBytes);
      return response.get();
    }, thread);
  }

  /** Like {@link #within}, for a response that is already built. */
  public Response counted(Response response) {
    return within(response.bytes().length, () -> response);
  }

  /** The same after a write. A refusal must not say that the write was not applied. */
  public Response countedAfterWrite(Response response) {
    try {
      return response.bytes().length <= WRITE_RESULTS_BYTES ? response : counted(response);
    } catch (RefusedException _) {
      return Answers.problem(Problem.outcomeUnknown("overloaded: there is no memory for the response; a retry with the same Flotilla-Session and "
          + "Flotilla-Sequence returns it"));
    }
  }

  /** A response in pieces, of which one at a time counts. If the budget has no room, this closes the pieces. */
  public Response streamed(String type, long length, int pieceBytes, Pieces pieces) {
    boolean hasRoom = share.tryGrow(pieceBytes);
    if (!hasRoom) {
      pieces.close();
    }
    CallMemory.throwUnless(hasRoom, pieceBytes);
    return Response.of(new Content.Streamed(type, pieces, false, OptionalLong.of(length)));
  }
}
