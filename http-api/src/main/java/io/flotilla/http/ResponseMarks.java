package io.flotilla.http;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** What a route tells the server about a response, beyond its status. The client sees none of it. */
public final class ResponseMarks {
  private record End(CompletionStage<Void> sent) {}

  private static final AttributeKey<End> END = AttributeKey.create("end", End.class);
  private static final AttributeKey<Boolean> PARTLY_FORBIDDEN = AttributeKey.create("partly-forbidden", Boolean.class);

  private ResponseMarks() {}

  /** Marks a stream that ends by itself. Its connection stays open, and a server that stops waits for it. */
  static HttpResponse endingAt(CompletionStage<Void> sent, HttpResponse response) {
    return response.addAttribute(END, new End(sent));
  }

  public static Optional<CompletionStage<Void>> endOf(HttpResponse response) {
    return response.getAttribute(END).map(End::sent);
  }

  /** Marks the response to a request of which access control has refused a part. */
  public static HttpResponse partlyForbidden(HttpResponse response) {
    return response.addAttribute(PARTLY_FORBIDDEN, true);
  }

  /** The status for the audit log. */
  public static int auditedStatus(HttpResponse response) {
    boolean isForbidden = response.getAttribute(PARTLY_FORBIDDEN).isPresent();
    return isForbidden ? Problem.Kind.FORBIDDEN.status : response.status().intValue();
  }
}
