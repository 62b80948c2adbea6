package io.flotilla.http;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Responses to reads. A large response counts against the memory budget until the client has received it. The server copies only a small
 * part at a time, so a slow client cannot hold more memory than was reserved for it.
 */
public final class ReadAnswers {
  /** Responses up to this size are not counted, because the limit on connections bounds their total size. */
  static final int SMALL_BYTES = 16 * 1024;

  /** Enough for the results of a batch that reads no values. */
  private static final int WRITE_RESULTS_BYTES = 128 * 1024;

  private final ByteBudget budget;

  public ReadAnswers(ByteBudget budget) {
    this.budget = budget;
  }

  /** Builds a response that needs this much memory. Throws a {@link RefusedException} (503) if the budget has no room for it. */
  public Response within(long bytes, Supplier<Response> response) {
    if (bytes <= SMALL_BYTES) {
      return response.get();
    }
    ByteBudget.Share share = budget.take(bytes);
    try {
      return holding(response.get(), share);
    } catch (RuntimeException e) {
      share.giveBack();
      throw e;
    }
  }

  /** The same for a response that is already built. */
  public Response counted(Response response) {
    long bytes = response.bytes().length;
    return bytes <= SMALL_BYTES ? response : holding(response, budget.take(bytes));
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
    ByteBudget.Share share;
    try {
      share = budget.take(pieceBytes);
    } catch (RefusedException full) {
      pieces.close();
      throw full;
    }
    return Response.of(new Content.Streamed(type, new Pieces() {
      @Override
      public CompletionStage<Optional<byte[]>> next() {
        return pieces.next();
      }

      @Override
      public void close() {
        share.giveBack();
        pieces.close();
      }
    }, false, OptionalLong.of(length)));
  }

  private static Response holding(Response response, ByteBudget.Share share) {
    return response.withContent(new Content.Whole(response.content().type(), response.bytes(), share::giveBack));
  }
}
