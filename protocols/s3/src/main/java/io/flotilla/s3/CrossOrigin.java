package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Cors;
import io.flotilla.files.rules.Cors.CorsRule;
import io.flotilla.s3.transport.Exchange;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.S3Target;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Tells a browser what a page of another origin may do, by the rules of the bucket. */
record CrossOrigin(ObjectStore store) {
  private static final String ORIGIN = "origin";

  /** A preflight is not signed. It has the path and the query of the request that it announces. */
  void preflight(S3Target target, S3Headers headers, S3Reply reply) throws IOException {
    Optional<String> origin = headers.get(ORIGIN);
    Optional<String> method = headers.get("access-control-request-method");
    if (origin.isEmpty() || method.isEmpty()) {
      throw S3Error.BAD_REQUEST.because("OPTIONS needs the headers Origin and Access-Control-Request-Method");
    }
    List<String> wanted = Arrays.stream(headers.get("access-control-request-headers").orElse("").split(",", -1))
        .map(name -> name.strip().toLowerCase(Locale.ROOT)).filter(name -> !name.isEmpty()).toList();
    if (!allow(target, origin.get(), method.get(), wanted, reply)) {
      throw refusal(origin.get(), method.get());
    }
    if (!wanted.isEmpty()) {
      reply.add("Access-Control-Allow-Headers", String.join(", ", wanted));
    }
    reply.send(reply.head(S3Reply.OK));
  }

  /**
   * Call this before any other check, so that a page can read an error too. A browser sends a form without a preflight, so
   * the port itself refuses one that no rule allows.
   */
  void prepare(Exchange exchange, S3Target target, boolean isForm, S3Reply reply) {
    String origin = exchange.headers().get(ORIGIN);
    if (origin != null && !allow(target, origin, exchange.method(), List.of(), reply) && isForm
        && !origin.equals(exchange.origin())) {
      throw refusal(origin, exchange.method());
    }
  }

  private boolean allow(S3Target target, String origin, String method, List<String> headers, S3Reply reply) {
    reply.add("Vary", "Origin, Access-Control-Request-Headers, Access-Control-Request-Method");
    Optional<CorsRule> rule = rulesOf(target.bucket()).flatMap(cors -> cors.ruleFor(origin, method, headers));
    rule.ifPresent(allowing -> addHeaders(allowing, origin, reply));
    return rule.isPresent();
  }

  /** A missing bucket looks like one without rules, because the caller may be anybody. */
  private Optional<Cors> rulesOf(String bucket) {
    return S3Names.isBucket(bucket)
        ? StoreErrors.unless(Refusal.NO_SUCH_BUCKET,
            () -> store.settings().find(bucket, BucketSetting.SettingKind.CORS, Cors.class)).flatMap(cors -> cors)
        : Optional.empty();
  }

  private static void addHeaders(CorsRule rule, String origin, S3Reply reply) {
    boolean isForAll = rule.origins().contains("*");
    reply.add("Access-Control-Allow-Origin", isForAll ? "*" : origin);
    reply.add("Access-Control-Allow-Methods", String.join(", ", rule.methods()));
    if (!isForAll) {
      reply.add("Access-Control-Allow-Credentials", "true");
    }
    if (!rule.exposedHeaders().isEmpty()) {
      reply.add("Access-Control-Expose-Headers", String.join(", ", rule.exposedHeaders()));
    }
    rule.maxAgeSeconds().ifPresent(seconds -> reply.add("Access-Control-Max-Age", seconds));
  }

  private static S3Exception refusal(String origin, String method) {
    String hint = origin.equals("null") ? ". A page with a strict Referrer-Policy hides its origin from forms" : "";
    return S3Error.ACCESS_FORBIDDEN.because("No CORS rule of the bucket allows %s from %s with these headers%s"
        .formatted(method, origin, hint))
        .with("Method", method);
  }
}
