package io.flotilla.junit;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** One answer of a node's REST API. {@code status} is 0 if there was none. */
record Probe(int status, String body) {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int REQUEST_MILLIS = 10_000;
  private static final long PAUSE_MILLIS = 50;

  static Probe get(String url) {
    try {
      HttpURLConnection connection = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(REQUEST_MILLIS);
      connection.setReadTimeout(REQUEST_MILLIS);
      try {
        int status = connection.getResponseCode();
        InputStream body = status == HttpURLConnection.HTTP_OK ? connection.getInputStream() : connection.getErrorStream();
        return new Probe(status, body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
      } finally {
        connection.disconnect();
      }
    } catch (IOException silent) {
      return new Probe(0, silent.toString());
    }
  }

  /** Repeats a request until it succeeds, and its answer has the field if one is named. Returns that field. */
  static String await(String what, Supplier<Probe> request, Optional<String> field) {
    long startNanos = System.nanoTime();
    while (true) {
      Probe answer = request.get();
      Optional<String> found = field.map(answer::id).orElse(Optional.of(""));
      if (answer.status() == HttpURLConnection.HTTP_OK && found.isPresent()) {
        return found.get();
      }
      if (System.nanoTime() - startNanos > LIMIT.toNanos()) {
        throw new IllegalStateException("waited %d s for %s; the last response is: %s".formatted(LIMIT.toSeconds(), what, answer.body()));
      }
      pause();
    }
  }

  /** The first field with this name whose value is an id. Quotes inside keys are escaped, so no key can imitate it. */
  private Optional<String> id(String field) {
    return Pattern.compile("[{,]\\s*\"" + field + "\"\\s*:\\s*\"([a-z0-9_-]+)\"").matcher(body).results()
        .map(match -> match.group(1)).findFirst();
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for the cluster", interrupted);
    }
  }
}
