package io.flotilla.http;

import io.flotilla.kv.KvReply;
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
final class ReadAnswers {
  /** Responses up to this size are not counted, because the limit on connections bounds their total size. */
  private static final int SMALL_BYTES = 16 * 1024;

  private static final int PIECE_BYTES = 64 * 1024;
  /** Enough for the results of a batch that reads no values. */
  private static final int WRITE_RESULTS_BYTES = 128 * 1024;

  private final ByteBudget budget;

  ReadAnswers(ByteBudget budget) {
    this.budget = budget;
  }

  /** The response to a read. Throws a {@link RefusedException} (503) if the budget has no room for it. */
  HttpResponse of(KvReply reply) {
    long bytes = bytes(reply);
    if (bytes <= SMALL_BYTES) {
      return Answers.of(reply);
    }
    ByteBudget.Share share = budget.take(bytes);
    try {
      return inPieces(Answers.of(reply), share);
    } catch (RuntimeException e) {
      share.giveBack();
      throw e;
    }
  }

  /** The same for a response that is already built. */
  HttpResponse counted(HttpResponse response) {
    long bytes = response.entity().getContentLengthOption().orElseThrow();
    return bytes <= SMALL_BYTES ? response : inPieces(response, budget.take(bytes));
  }

  /** The same after a write. A refusal must not say that the write was not applied. */
  HttpResponse countedAfterWrite(HttpResponse response) {
    try {
      return response.entity().getContentLengthOption().orElseThrow() <= WRITE_RESULTS_BYTES ? response : counted(response);
    } catch (RefusedException _) {
      return Answers.problem(Problem.outcomeUnknown("overloaded: there is no memory for the response; a retry with the same Flotilla-Session and "
          + "Flotilla-Sequence returns it"));
    }
  }

  /** The memory that a reply needs. A page of a scan is in memory twice: as values, and as JSON, where base64 makes it a third longer. */
  private static long bytes(KvReply reply) {
    return switch (reply) {
      case KvReply.Found found -> found.value().length;
      case KvReply.Scanned scanned -> {
        long bytes = 0;
        for (KvReply.Item item : scanned.items()) {
          bytes += item.key().utf8().length + item.value().length;
        }
        yield bytes * 7 / 3;
      }
      default -> 0;
    };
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
