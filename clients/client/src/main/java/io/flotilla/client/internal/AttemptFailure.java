package io.flotilla.client.internal;

import io.flotilla.client.internal.Failure.Kind;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an attempt without a result proves.
 *
 * @param reachedNode whether the URL leads to a node of Flotilla
 */
record AttemptFailure(Failure failure, boolean reachedNode, Retry retry) {
  /** Where another attempt may succeed, unless the failure is final. */
  enum Retry { ANYWHERE, ONLY_AT_OTHER_URLS, AT_SAME_NODE }

  private static final int MAX_CAUSES = 10;

  static AttemptFailure of(Endpoint endpoint, Answer answer) {
    int status = answer.status();
    boolean isPassing = status == 408 || status == 503;
    boolean isDenial = status == 401 || status == 403;
    // The session has a later write, so a repetition would get the same answer.
    boolean isSuperseded = status == 409 && answer.body().has("latestSequence");
    Failure failure = isDenial || isSuperseded || (answer.isRefusal() && !isPassing)
        ? new Failure(Kind.REFUSED, answer.describe(), Optional.of(answer), Optional.empty())
        : Failure.of(Kind.UNAVAILABLE, endpoint + " responds: " + answer.describe());
    boolean isRefusedByProxy = answer.isTooLargeForProxy() || (status == 400 && !answer.isProblem());
    return new AttemptFailure(failure, answer.isProblem(), isRefusedByProxy ? Retry.ONLY_AT_OTHER_URLS : Retry.ANYWHERE);
  }

  static AttemptFailure of(Endpoint endpoint, Throwable error) {
    Kind kind = hasCause(error, CertificateException.class) ? Kind.UNTRUSTED : Kind.UNAVAILABLE;
    Failure failure = new Failure(kind, endpoint + " " + describe(error), Optional.empty(), Optional.of(error));
    return new AttemptFailure(failure, false, kind == Kind.UNTRUSTED ? Retry.ONLY_AT_OTHER_URLS : Retry.ANYWHERE);
  }

  private static String describe(Throwable error) {
    return switch (error) {
      case MalformedAnswerException _ -> "returns a response that is not Flotilla's: " + error.getMessage();
      case UnknownHostException _ -> "has an unknown host";
      case Throwable _ when hasCause(error, CertificateException.class) ->
          "has a certificate that is not trusted, or is for another host: " + error.getMessage();
      case ConnectException _ -> "accepts no connection";
      default -> error.getMessage() == null ? "fails" : "fails: " + error.getMessage();
    };
  }

  private static boolean hasCause(Throwable error, Class<? extends Throwable> type) {
    return Stream.iterate(error, cause -> cause != null, Throwable::getCause).limit(MAX_CAUSES).anyMatch(type::isInstance);
  }

  /** The same refusal, when there is a new token. Other nodes may learn of that token a second later. */
  AttemptFailure withNewToken() {
    return new AttemptFailure(Failure.of(Kind.UNAVAILABLE, failure.message()), true, Retry.AT_SAME_NODE);
  }

  /** The same refusal, when the supplier of tokens has thrown this. */
  AttemptFailure withoutNewToken(Throwable thrown) {
    String message = failure.message() + "; cannot get a new token: " + thrown;
    return new AttemptFailure(failure.with(failure.kind(), message), reachedNode, retry);
  }

  /** The failure to report. A node that is down must not hide that the others' certificates are not trusted. */
  Failure orClearer(Failure earlier) {
    boolean isDown = !reachedNode && failure.kind() == Kind.UNAVAILABLE;
    return isDown && earlier.kind() == Kind.UNTRUSTED ? earlier : failure;
  }

  /** Whether every node would give the same answer. */
  boolean isFinal() {
    return failure.kind() == Kind.REFUSED && retry != Retry.ONLY_AT_OTHER_URLS;
  }

  boolean coversAllCopies() {
    return failure.refusal().filter(Answer::coversAllCopies).isPresent();
  }
}
