package io.flotilla.etcd.socket;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.wire.ClusterMessages;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.port.budget.Share;
import io.flotilla.traffic.Refusal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Answers the requests that are not calls: the version, the probes and the metrics. Thread-safe. */
final class PlainRequests {
  /** HAProxy checks with OPTIONS, and other load balancers with HEAD. */
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");
  private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final PlainAnswer VERSIONS = new PlainAnswer(Code.OK, JsonCall.CONTENT_TYPE,
      "{\"etcdserver\":\"%1$s\",\"etcdcluster\":\"%1$s\"}".formatted(ClusterMessages.VERSION));
  private static final EtcdError NO_CREDENTIAL =
      EtcdError.refusal(Code.UNAUTHENTICATED, Refusal.Kind.CREDENTIALS,
          "the request must have a valid token (Authorization: Bearer) or client certificate");
  private static final EtcdError UNREAD_ANSWERS = EtcdError.overloaded("too many answers to probes are unread", "");

  private final Gateway gateway;
  private final PortMetrics metrics;
  private final Probes probes;

  PlainRequests(Gateway gateway, PortMetrics metrics) {
    this.gateway = gateway;
    this.metrics = metrics;
    probes = new Probes(gateway.health());
  }

  /** Returns false if the request is not of this kind. Throws an {@link EtcdException} to refuse it. */
  boolean maybeAnswer(Head head, Outlet outlet) {
    Optional<Supplier<CompletionStage<PlainAnswer>>> answer = switch (METHODS.contains(head.method()) ? head.path() : "") {
      case "" -> Optional.empty();
      case "/version" -> Optional.of(() -> completedFuture(VERSIONS));
      case "/metrics" -> Optional.of(() -> scrape(head));
      default -> probes.find(head);
    };
    answer.ifPresent(known -> answer(head, outlet, known));
    return answer.isPresent();
  }

  private CompletionStage<PlainAnswer> scrape(Head head) {
    try {
      gateway.admitScraper(head.metadata());
    } catch (EtcdException refused) {
      throw refused.error().equals(EtcdError.USER_EMPTY) ? NO_CREDENTIAL.exception() : refused;
    }
    return metrics.scrape().thenApply(text -> new PlainAnswer(Code.OK, PROMETHEUS_TEXT, text));
  }

  /** The request counts as a call. Otherwise one connection could start any number of checks. */
  private static void answer(Head head, Outlet outlet, Supplier<CompletionStage<PlainAnswer>> answer) {
    head.report().onPlainRequest(head.path());
    Peer peer = head.peer();
    Share place = peer.accounts.calls().newShare();
    Requests.TOO_MANY_CALLS.unless(place.tryGrow(1));
    var _ = completedFuture(null).thenCompose(_ -> answer.get()).whenComplete((ready, failure) -> peer.execute(() ->
        (failure == null ? send(head, outlet, ready) : refuse(head, outlet, PortCall.errorOf(failure))).thenRun(place::close)));
  }

  private static CompletionStage<Void> refuse(Head head, Outlet outlet, EtcdError error) {
    head.report().onFailed(error);
    return JsonCall.refuse(outlet, error);
  }

  private static CompletionStage<Void> send(Head head, Outlet outlet, PlainAnswer answer) {
    Peer peer = head.peer();
    Share memory = peer.accounts.probes().newShare(() -> peer.execute(outlet::abort));
    if (!memory.tryGrow(answer.body().length)) {
      return refuse(head, outlet, UNREAD_ANSWERS);
    }
    head.report().onSent(answer.body().length);
    head.report().onEnded(answer.code());
    memory.setAwaitsClient(true);
    return outlet.respond(answer.code().httpStatus(), Map.of("content-type", answer.contentType()), answer.body()).thenRun(memory::close);
  }
}
