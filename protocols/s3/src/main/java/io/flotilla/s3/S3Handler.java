package io.flotilla.s3;

import io.flotilla.cluster.access.Permissions;
import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.port.RefusedConnections;
import io.flotilla.s3.signature.Authorization;
import io.flotilla.s3.signature.SignatureChain;
import io.flotilla.s3.signature.Signatures;
import io.flotilla.s3.transport.BlockingServer;
import io.flotilla.s3.transport.Exchange;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.text.Printable;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal.Kind;
import io.flotilla.traffic.RequestListener;
import io.netty.handler.codec.TooLongFrameException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps that all requests have in common. Thread-safe. */
final class S3Handler implements BlockingServer.Handler {
  private static final Logger LOG = LoggerFactory.getLogger(S3Handler.class);

  private final Signatures signatures = new Signatures();
  private final S3Budgets budgets;
  private final ObjectStore store;
  private final Calls calls;
  private final HostNames hosts;
  private final CrossOrigin crossOrigin;
  private final FormCall forms;
  private final HealthProbes probes;
  private final S3Keys keys;
  private final S3Events events;
  private final RequestListener requests;

  S3Handler(ObjectStore store, HostNames hosts, S3Keys keys, S3Health health, S3Events events,
      RequestListener requests) {
    this.budgets = S3Budgets.of(Runtime.getRuntime().maxMemory(), store.bufferBytes(), store.maxLongWrites(),
        S3Budgets.USUAL_WAIT, System::nanoTime);
    this.store = store;
    this.calls = new Calls(store);
    this.hosts = hosts;
    this.crossOrigin = new CrossOrigin(store);
    this.forms = new FormCall(store);
    this.probes = new HealthProbes(store, health);
    this.keys = keys;
    this.events = events;
    this.requests = requests;
  }

  static void throwUnlessPlaceFor(String user, Exchange exchange) {
    if (!exchange.maybeTakePlace(user)) {
      throw S3Error.SLOW_DOWN.because("overloaded: the limit of connections is reached")
          .as(Kind.LIMIT).decidedBy(S3Settings.MAX_CONNECTIONS);
    }
  }

  @Override
  public void handle(Exchange exchange) throws IOException {
    new Run(exchange).run();
  }

  @Override
  public RefusedConnections refusedConnections() {
    return RefusedConnections.of(ClientPort.S3, requests, "flotilla.http.tls");
  }

  @Override
  public void onHeadTimedOut(ClientAddress client) {
    new RefusalReport(requests, client).onTimedOut("The client stopped sending within the request's headers");
  }

  private static S3Exception unknownCall(String method, S3Target target) {
    List<String> parameters = target.query().keySet().stream().filter(name -> !S3Call.selectsNothing(name)).sorted().toList();
    return S3Error.NOT_IMPLEMENTED.because("Flotilla has no call %s with the parameters %s for %s"
        .formatted(method, parameters, target.rawPath()));
  }

  private S3Target targetOf(Exchange exchange) {
    exchange.malformation().ifPresent(cause -> {
      S3Error error = cause instanceof TooLongFrameException ? S3Error.REQUEST_HEADER_SECTION_TOO_LARGE : S3Error.INVALID_REQUEST;
      throw error.because("The request is not valid HTTP/1.1: " + cause.getMessage());
    });
    return hosts.targetOf(exchange);
  }

  private S3Keys.Key keyOf(Authorization authorization) {
    try {
      return keys.find(authorization.accessKeyId())
          .orElseThrow(() -> S3Error.INVALID_ACCESS_KEY_ID.because("The access key is unknown, revoked or expired")
              .with("AWSAccessKeyId", authorization.accessKeyId()));
    } catch (IOException unavailable) {
      throw S3Error.SLOW_DOWN.because("The access key cannot be checked now: " + unavailable.getMessage());
    }
  }

  /** One request. The fields have what is known of it so far, for metrics and the audit log. */
  private final class Run {
    private final Exchange exchange;
    private final S3Reply reply;
    private final Reservations memory;
    private final RequestReport report;
    private final RefusalReport refusals;
    private String title = "Unknown";
    private String resource = "";
    private String name = "";
    private String accessKeyId = "";
    private boolean isBrokenOff;
    private boolean isAudited;

    Run(Exchange exchange) {
      this.exchange = exchange;
      reply = new S3Reply(exchange);
      refusals = new RefusalReport(requests, exchange.client());
      memory = new Reservations(budgets, () -> {
        refusals.onStalled();
        exchange.disconnect();
      });
      report = new RequestReport(requests, exchange, memory, System::nanoTime);
      exchange.reportTo(report);
    }

    void run() throws IOException {
      long startNanos = System.nanoTime();
      try (memory) {
        serve(targetOf(exchange));
      } catch (S3Exception refusal) {
        refuse(refusal);
      } catch (SocketTimeoutException silence) {
        refusals.onTimedOut("The client stopped reading the response");
        throw silence;
      } catch (CancellationException _) {
        refuse(S3Error.SLOW_DOWN.because("The node is stopping"));
      } catch (RuntimeException bug) {
        LOG.error("{} of {} has failed, request {}", title, Printable.line(resource), reply.requestId(), bug);
        refuse(S3Error.INTERNAL_ERROR.because("The node's log has the reason. A write may have happened"));
      } finally {
        report.onEnded(isBrokenOff);
        events.onFinished(title, isBrokenOff ? S3Error.INTERNAL_ERROR.status() : exchange.status(), System.nanoTime() - startNanos);
      }
    }

    private void serve(S3Target target) throws IOException {
      if (probes.maybeAnswer(exchange, target, reply)) {
        title = HealthProbes.TITLE;
        return;
      }
      S3Headers headers = new S3Headers(exchange.headers(), target.query());
      Optional<S3Call> call = S3Call.of(exchange.method(), target, headers.get(CopySource.HEADER).isPresent())
          .map(found -> found.refinedBy(headers));
      title = call.map(S3Call::title).orElse(title);
      report.onCall(title, target);
      resource = S3Permissions.urlOf(target.bucket(), target.key());
      store.awaitStart();
      try {
        serve(call, target, headers);
      } catch (S3Exception refusal) {
        throw ErrorElements.complete(refusal, target, headers);
      } catch (StoreException refusal) {
        throw ErrorElements.complete(StoreErrors.of(refusal), target, headers);
      }
    }

    private void serve(Optional<S3Call> call, S3Target target, S3Headers headers) throws IOException {
      if (call.equals(Optional.of(S3Call.PREFLIGHT))) {
        crossOrigin.preflight(target, headers, reply);
        return;
      }
      boolean isForm = call.equals(Optional.of(S3Call.POST_OBJECT));
      crossOrigin.prepare(exchange, target, isForm, reply);
      if (isForm) {
        AcceptedHeaders.checkHeadOfForm(headers);
        forms.post(exchange, target, fields -> admit(target, fields), memory, reply);
        return;
      }
      boolean isAnonymous = call.filter(S3Call::mayBePublic).isPresent()
          && Authorization.isAbsent(target, exchange.headers());
      serve(call, isAnonymous ? anonymous(target, headers) : authenticate(target, headers));
    }

    private void serve(Optional<S3Call> call, S3Request request) throws IOException {
      S3Target target = request.target();
      boolean createsBucket = call.equals(Optional.of(S3Call.CREATE_BUCKET));
      hosts.refuseIfAmbiguous(exchange, request, createsBucket);
      call.ifPresent(known -> AcceptedHeaders.check(known, request.headers()));
      calls.serve(call.orElseThrow(() -> unknownCall(exchange.method(), target)), request, reply);
      if (createsBucket) {
        hosts.forget(target.bucket());
      }
    }

    private S3Request anonymous(S3Target target, S3Headers headers) {
      hosts.refuseUnlessAllowed(exchange);
      RequestAccess access = new RequestAccess("", new S3Permissions(Permissions.NONE), target, this::audit);
      S3Body body = new S3Body(exchange, headers, Authorization.UNSIGNED_PAYLOAD, Optional.empty(), memory);
      return new S3Request(exchange.origin(), target, headers, access, body, memory, refusals);
    }

    private S3Request authenticate(S3Target target, S3Headers headers) {
      Authorization authorization = Authorization.of(target, exchange.headers());
      refusals.onClaimed(authorization.accessKeyId());
      authorization.checkTime(Instant.now());
      S3Keys.Key key = keyOf(authorization);
      refusals.onKeyFound(authorization.accessKeyId());
      SignatureChain chain = signatures.verify(exchange.method(), target, exchange.headers(), authorization, key.secret());
      RequestAccess access = accessOf(target, authorization, key);
      throwUnlessPlaceFor(key.name(), exchange);
      S3Body body = new S3Body(exchange, headers, authorization.payloadHash(), Optional.of(chain), memory);
      return new S3Request(exchange.origin(), target, headers, access, body, memory, refusals);
    }

    private RequestAccess admit(S3Target target, Map<String, String> form) {
      report.onKey(target.bucket(), form.getOrDefault("key", ""));
      Authorization authorization = Authorization.ofForm(form);
      refusals.onClaimed(authorization.accessKeyId());
      S3Keys.Key key = keyOf(authorization);
      refusals.onKeyFound(authorization.accessKeyId());
      signatures.verifyPolicy(form.get("policy"), authorization, key.secret());
      return accessOf(target, authorization, key);
    }

    private RequestAccess accessOf(S3Target target, Authorization authorization, S3Keys.Key key) {
      name = key.name();
      memory.logIn(name);
      report.onIdentified(name);
      refusals.onIdentified(name);
      accessKeyId = authorization.accessKeyId();
      return new RequestAccess(name, new S3Permissions(key.permissions()), target, this::audit);
    }

    private void refuse(S3Exception refusal) throws IOException {
      refusals.onError(refusal);
      // RequestAccess reports its denials with the resource that they concern.
      if (refusal.error().status() == S3Error.ACCESS_DENIED.status() && !isAudited) {
        audit(resource, refusal.error());
      }
      if (exchange.canRespond()) {
        reply.error(refusal);
      } else {
        isBrokenOff = true;
        LOG.warn("{} of {} is broken off: {}", title, Printable.line(resource), Printable.line(refusal.getMessage()));
      }
    }

    private void audit(String refusedResource, S3Error error) {
      isAudited = true;
      keys.onRefused(new S3Keys.Refusal(exchange.client().host(), name, accessKeyId, title, refusedResource, error.code()));
    }
  }
}
