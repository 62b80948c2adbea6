package io.flotilla.http;

import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Responses to reads. A large response counts against the memory budget until the client has received it. It is sent in pieces, at the
 * client's pace, so a slow client cannot hold more memory than was reserved for it.
 */
public final class ReadAnswers {
  /** Responses up to this size are not counted, because the limit on connections bounds their total size. */
  static final int SMALL_BYTES = 16 * 1024;

  static final int PIECE_BYTES = 64 * 1024;
  /** Enough for the results of a batch that reads no values. */
  private static final int WRITE_RESULTS_BYTES = 128 * 1024;

  private final ByteBudget budget;

  public ReadAnswers(ByteBudget budget) {
    this.budget = budget;
  }

  /** Builds a response that needs this much memory. Throws a {@link RefusedException} (503) if the budget has no room for it. */
  public HttpResponse within(long bytes, Supplier<HttpResponse> response) {
    if (bytes <= SMALL_BYTES) {
      return response.get();
    }
    ByteBudget.Share share = budget.take(bytes);
    try {
      return inPieces(response.get(), share);
    } catch (RuntimeException e) {
      share.giveBack();
      throw e;
    }
  }

  /** The same for a response that is already built. */
  public HttpResponse counted(HttpResponse response) {
    long bytes = response.entity().getContentLengthOption().orElseThrow();
    return bytes <= SMALL_BYTES ? response : inPieces(response, budget.take(bytes));
  }

  /** The same after a write. A refusal must not say that the write was not applied. */
  public HttpResponse countedAfterWrite(HttpResponse response) {
    try {
      return response.entity().getContentLengthOption().orElseThrow() <= WRITE_RESULTS_BYTES ? response : counted(response);
    } catch (RefusedException _) {
      return Answers.problem(Problem.outcomeUnknown("overloaded: there is no memory for the response; a retry with the same Flotilla-Session and "
          + "Flotilla-Sequence returns it"));
    }
  }

  private static HttpResponse inPieces(HttpResponse response, ByteBudget.Share share) {
    HttpEntity.Strict whole = (HttpEntity.Strict) response.entity();
    ByteString bytes = whole.getData();
    int pieces = Math.ceilDiv(bytes.size(), PIECE_BYTES);
    Source<ByteString, NotUsed> source = Source.range(0, pieces - 1)
        .map(piece -> bytes.slice(piece * PIECE_BYTES, (piece + 1) * PIECE_BYTES))
        .watchTermination((notUsed, end) -> {
          end.whenComplete((_, _) -> share.giveBack());
          return notUsed;
        });
    return response.withEntity(HttpEntities.create(whole.getContentType(), bytes.size(), source));
  }
}
