package io.flotilla.soak.load;

import io.flotilla.client.Entry;
import io.flotilla.client.Flotilla;
import io.flotilla.soak.check.Rule;
import io.flotilla.soak.host.Time;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Runs one word count after another, from keys to keys. Each step can be repeated after a failure. */
final class Jobs {
  private static final String ROUTE = "/v1/mapreduce/jobs";
  private static final String INPUT = "texts/";
  private static final String OUTPUT = "words/";
  private static final int TEXTS = 20;
  private static final int WORDS_IN_TEXT = 5000;
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private enum Phase { CLEARING, SUBMITTING, RUNNING }

  private final Rule rule = new Rule("Each job succeeds within %d s, with the exact output".formatted(LIMIT.toSeconds()), "jobs");
  private final Map<String, Integer> counts = new TreeMap<>();
  private final Route route;
  private final Flotilla client;
  private final Rest rest;
  private Phase phase = Phase.CLEARING;
  private long number;
  private long beganNanos;
  private String id;

  Jobs(Route route, Flotilla client, Rest rest) {
    this.route = route;
    this.client = client;
    this.rest = rest;
  }

  Rule rule() {
    return rule;
  }

  void writeInput() throws InterruptedException, TimeoutException {
    Random random = new Random(1);
    for (int text = 0; text < TEXTS; text++) {
      String key = INPUT + text;
      List<String> words = random.ints(WORDS_IN_TEXT, 0, 100).mapToObj(Jobs::word).toList();
      words.forEach(word -> counts.merge(word, 1, Integer::sum));
      Retries.untilAnswered("writing " + key, () -> client.put(key, String.join("\n", words)));
    }
  }

  Worker worker() {
    beganNanos = Time.nowNanos();
    return new Worker(Service.KEYS, "submitter of jobs", route, 1, POLL_INTERVAL, _ -> advance());
  }

  /** Checks the job that was in progress when the worker stopped. */
  void finish() throws InterruptedException, TimeoutException {
    while (phase != Phase.CLEARING && !rule.isBroken()) {
      Retries.untilAnswered("finishing the last job", this::advance);
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private Phase advance() throws IOException, InterruptedException {
    if (Time.nowNanos() - beganNanos > LIMIT.toNanos()) {
      rule.fail("job %d has begun at %s, and is still in the phase %s".formatted(number, Time.text(beganNanos), phase));
    }
    phase = switch (phase) {
      case CLEARING -> clear();
      case SUBMITTING -> submit();
      case RUNNING -> poll();
    };
    return phase;
  }

  /** Each job has its own prefix. Otherwise a late deletion could remove the output of the next one. */
  private Phase clear() {
    client.deletePrefix(output());
    number++;
    beganNanos = Time.nowNanos();
    return Phase.SUBMITTING;
  }

  private Phase submit() throws IOException, InterruptedException {
    Map<String, Object> job = Map.of("job", "wordcount", "input", List.of("kv:" + INPUT), "output", "kv:" + output());
    id = rest.post(ROUTE, number, job).path("id").asString();
    return Phase.RUNNING;
  }

  private Phase poll() throws IOException, InterruptedException {
    JsonNode job = rest.get(ROUTE + "/" + id);
    if (!job.hasNonNull("ended")) {
      return Phase.RUNNING;
    }
    Map<String, String> written = client.scan(output()).stream().collect(Collectors.toMap(Entry::key, Entry::text));
    Map<String, String> expected = new TreeMap<>();
    counts.forEach((word, count) -> expected.put(output() + word, count.toString()));
    rule.check(job.path("state").asString().equals("succeeded") && written.equals(expected),
        () -> "%s: %s has written %s".formatted(Time.text(Time.nowNanos()), job, written));
    return Phase.CLEARING;
  }

  private String output() {
    return OUTPUT + number + "/";
  }

  private static String word(int number) {
    return Character.toString('a' + number / 10) + Character.toString('a' + number % 10);
  }
}
