package io.flotilla.cli.transfer;

import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_PRECON_FAILED;

import io.flotilla.cli.common.Endpoints.Answer;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A setting of the nodes that limits a size. It is found by requests of growing sizes, as far as an import needs it. */
final class SizeLimit {
  private static final int FIRST_PROBE_BYTES = 1 << 10;
  /** A node closes the connection if a body is far above its limit, and then its answer may be lost. */
  private static final int MAX_LEAP_BYTES = 4 << 20;
  /** A node discards a refused body of up to this size. So only up to here may a probe be larger than the size in question. */
  private static final int MAX_DISCARDED_BYTES = 8 << 20;
  private static final Pattern LIMIT = Pattern.compile("at most (\\d+) are allowed");
  /** A node looks at a request's condition and at the quotas only after its size. */
  private static final Set<Integer> PASSED = Set.of(HTTP_OK, HTTP_PRECON_FAILED, HTTP_FORBIDDEN);

  /** Sends a request of this size that changes nothing. */
  interface Probe {
    Answer send(int bytes) throws IOException;
  }

  private final String setting;
  private final Probe probe;
  private long allowedBytes;
  private boolean isKnown;

  SizeLimit(String setting, Probe probe) {
    this.setting = setting;
    this.probe = probe;
  }

  boolean allows(long bytes) throws IOException {
    while (bytes > allowedBytes && !isKnown) {
      long wanted = Math.max(Math.min(bytes, MAX_LEAP_BYTES), 2 * allowedBytes);
      probeWith(Math.toIntExact(Math.clamp(wanted, FIRST_PROBE_BYTES, Math.max(bytes, MAX_DISCARDED_BYTES))));
    }
    return bytes <= allowedBytes;
  }

  private void probeWith(int bytes) throws IOException {
    Answer answer = probe.send(bytes);
    if (PASSED.contains(answer.status())) {
      allowedBytes = bytes;
      return;
    }
    Matcher limit = LIMIT.matcher(answer.problem());
    if (answer.status() != HTTP_ENTITY_TOO_LARGE || !limit.find()) {
      throw new CommandFailedException("a request of %s bytes is refused: %s".formatted(bytes, answer.problem()));
    }
    allowedBytes = Long.parseLong(limit.group(1));
    isKnown = true;
  }

  /** For a refusal, after {@link #allows} has returned false. */
  String rule() {
    return "must have at most %s (%s)".formatted(allowedBytes, setting);
  }
}
