package io.flotilla.client.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PipelineTest implements Attempt.Listener {
  private static final Head OK = new Head(200, Map.of());
  private static final String FAILED = "failed";

  private final Tasks tasks = new Tasks();
  /** Without connections, because the tests play their part. */
  private final Endpoint endpoint = new Endpoint(null, tasks);
  private final Map<Attempt, String> outcomes = new HashMap<>();

  @Override
  public void onAnswer(Attempt attempt, Answer answer) {
    assertThat(outcomes.put(attempt, answer.body().string("text"))).isNull();
  }

  @Override
  public void onError(Attempt attempt, Throwable error) {
    assertThat(outcomes.put(attempt, FAILED)).isNull();
  }

  private List<Attempt> attempts(int count) {
    Request<Answer> request = Request.read("get", "get", Message.of("GET", "/"), answer -> answer).orLine("{}");
    return IntStream.range(0, count).mapToObj(index -> new Attempt(request, Optional.empty(), endpoint, this)).toList();
  }

  private static String line(int index, String text) {
    return new JsonText().with("index", index).with("status", 200).with("text", text) + "\n";
  }

  private static void feedInRandomParts(Pipeline pipeline, String answer, Random random) {
    byte[] bytes = answer.getBytes(UTF_8);
    int used = 0;
    for (int arrived = 0; arrived < bytes.length;) {
      arrived = Math.min(bytes.length, arrived + 1 + random.nextInt(random.nextBoolean() ? 3 : 200));
      used += pipeline.onPart(OK, Arrays.copyOfRange(bytes, used, bytes.length), arrived - used);
    }
    pipeline.onEnd(OK, Arrays.copyOfRange(bytes, used, bytes.length), bytes.length - used);
  }

  @Test
  void eachAttemptGetsTheFirstLineWithItsIndexOrFails() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      List<Attempt> attempts = attempts(1 + random.nextInt(12));
      List<String> expected = new ArrayList<>(Collections.nCopies(attempts.size(), FAILED));
      StringBuilder answer = new StringBuilder();
      for (int index : random.ints(random.nextInt(20), 0, attempts.size()).toArray()) {
        String text = ParsersTest.text(random);
        answer.append(line(index, text));
        expected.set(index, expected.get(index).equals(FAILED) ? text : expected.get(index));
      }
      answer.append(line(0, "cut off"), 0, random.nextInt(30));
      Pipeline pipeline = new Pipeline(endpoint, tasks, attempts, () -> {});
      pipeline.depart();

      feedInRandomParts(pipeline, answer.toString(), random);

      assertThat(attempts.stream().map(outcomes::get).toList()).as("seed %d", seed).isEqualTo(expected);
    }
  }

  @Test
  void aLineThatIsWithdrawnBeforeTheDepartureIsNotSent() {
    List<Attempt> attempts = attempts(3);
    Pipeline pipeline = new Pipeline(endpoint, tasks, attempts, () -> {});
    attempts.get(0).withdraw();

    assertThat(pipeline.depart().orElseThrow()).asString(UTF_8).hasLineCount(2);
    feedInRandomParts(pipeline, line(0, "second") + line(1, "third"), new Random(0));

    assertThat(attempts.get(0).mayBeApplied()).isFalse();
    assertThat(attempts.stream().map(outcomes::get)).containsExactly(null, "second", "third");
  }
}
