package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.port.AllowedHosts;
import io.flotilla.s3.transport.Exchange;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.traffic.Refusal.Kind;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Finds the bucket of a request, which is in its path or in its host name. Thread-safe. */
final class HostNames {
  private static final Duration TRUST = Duration.ofSeconds(10);
  private static final int MAX_TRUSTED = 1_000;
  private static final int MAX_DOTS = 4;
  private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]*|\\[.*");

  private final String domain;
  private final AllowedHosts allowed;
  private final ObjectStore store;
  /** When each name was last found to be no bucket. Otherwise each request would cost another query. */
  private final Map<String, Long> noBuckets = new ConcurrentHashMap<>();

  /** {@code domain} is in lower case, or empty. */
  HostNames(String domain, AllowedHosts allowed, ObjectStore store) {
    this.domain = domain;
    this.allowed = allowed;
    this.store = store;
  }

  S3Target targetOf(Exchange exchange) {
    String host = domain.isEmpty() ? "" : hostOf(exchange);
    return host.endsWith("." + domain)
        ? S3Target.parseIn(host.substring(0, host.length() - domain.length() - 1), exchange.target())
        : S3Target.parse(exchange.target());
  }

  /** For a request without a signature. A signature covers the host, and no website can make one. */
  void refuseUnlessAllowed(Exchange exchange) {
    allowed.refusalOf(hostOf(exchange)).ifPresent(refusal -> {
      throw S3Error.ACCESS_DENIED.because(refusal).decidedBy(AllowedHosts.SETTING);
    });
  }

  /**
   * Without a domain, {@code PUT /logs/a} at {@code photos.example.com} would write into the bucket {@code logs}. Its
   * client may have meant the key {@code logs/a} in {@code photos}.
   */
  void refuseIfAmbiguous(Exchange exchange, S3Request request, boolean createsBucket) {
    String host = domain.isEmpty() ? hostOf(exchange) : "";
    if (IP_ADDRESS.matcher(host).matches()) {
      return;
    }
    for (int dot = host.indexOf('.'), dots = 1; dot >= 0 && dots <= MAX_DOTS; dot = host.indexOf('.', dot + 1), dots++) {
      String name = host.substring(0, dot);
      // A new bucket with this name would make all later requests for other buckets ambiguous.
      boolean isAmbiguous = S3Names.isBucket(name)
          && (name.equals(request.target().bucket()) ? createsBucket && !exists(name) : exists(name));
      if (isAmbiguous) {
        throw request.access().isAnonymous()
            ? request.access().denial("read", request.target().bucket(), request.target().key())
            : S3Error.INVALID_REQUEST.because(("The host name %s begins with a bucket's name. Set %s.domain to %s if it means that "
                + "bucket, or to %s if the bucket is in the path")
                    .formatted(host, S3Settings.BLOCK, host.substring(dot + 1), host))
                .as(Kind.UNSUPPORTED).decidedBy(S3Settings.BLOCK + ".domain");
      }
    }
  }

  private boolean exists(String bucket) {
    Long checkedNanos = noBuckets.get(bucket);
    if (checkedNanos != null && System.nanoTime() - checkedNanos < TRUST.toNanos()) {
      return false;
    }
    if (StoreErrors.unless(Refusal.NO_SUCH_BUCKET, () -> store.bucket(bucket)).isPresent()) {
      return true;
    }
    if (noBuckets.size() >= MAX_TRUSTED) {
      noBuckets.clear();
    }
    noBuckets.put(bucket, System.nanoTime());
    return false;
  }

  /** Call this when this node has created the bucket. */
  void forget(String bucket) {
    noBuckets.remove(bucket);
  }

  private static String hostOf(Exchange exchange) {
    String host = exchange.headers().get("host", "");
    int end = host.length();
    while (end > 0 && host.charAt(end - 1) >= '0' && host.charAt(end - 1) <= '9') {
      end--;
    }
    String name = host.startsWith(":", end - 1) ? host.substring(0, end - 1) : host;
    return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name).toLowerCase(Locale.ROOT);
  }
}
