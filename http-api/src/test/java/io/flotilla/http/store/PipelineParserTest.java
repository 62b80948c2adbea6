package io.flotilla.http.store;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.access.Permissions;
import io.flotilla.http.Caller;
import io.flotilla.http.Json;
import io.flotilla.http.store.PipelineParser.Accepted;
import io.flotilla.http.store.PipelineParser.Line;
import io.flotilla.http.store.PipelineParser.Refused;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random pipelines, from fixed seeds. */
class PipelineParserTest {
  private static final int SEEDS = 300;

  private record Sample(String text, Accepted expected) {}

  @Test
  void theOperationsDoNotDependOnHowTheFileIsSaved() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      List<Sample> samples = Stream.generate(() -> sample(random)).limit(1 + random.nextInt(6)).toList();
      Charset charset = oneOf(random, List.of(UTF_8, UTF_8, UTF_16LE, UTF_16BE));
      StringBuilder file = new StringBuilder(!charset.equals(UTF_8) || random.nextBoolean() ? "\uFEFF" : "");
      for (Sample sample : samples) {
        file.append(oneOf(random, List.of("", "\n", " \t\r\n", "  "))).append(sample.text)
            .append(oneOf(random, List.of("\n", "\r\n", "\r", " \n\n", "\n\uFEFF")));
      }
      String text = random.nextBoolean() ? file.toString() : file.toString().stripTrailing();

      assertThat(parse(text.getBytes(charset))).as("seed %d", seed).usingRecursiveComparison().ignoringFields("sizeBytes")
          .isEqualTo(samples.stream().map(Sample::expected).toList());
    }
  }

  @Test
  void aDamagedLineChangesNoOtherLine() {
    int refused = 0;
    for (int seed = 0; seed < 10 * SEEDS; seed++) {
      Random random = new Random(seed);
      Sample neighbour = sample(random);
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      body.writeBytes((neighbour.text + "\r\n").getBytes(UTF_8));
      body.writeBytes(damaged(random, sample(random).text.getBytes(UTF_8)));
      body.writeBytes(("\n" + neighbour.text).getBytes(UTF_8));

      List<Line> lines = parse(body.toByteArray());
      assertThat(lines).as("seed %d", seed).hasSize(3);
      assertThat(List.of(lines.getFirst(), lines.getLast())).map(line -> ((Accepted) line).operation().key())
          .as("seed %d", seed).containsOnly(neighbour.expected.operation().key());
      if (lines.get(1) instanceof Refused(var problem, _)) {
        assertThat(problem.detail()).as("seed %d", seed).startsWith("line 2");
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(SEEDS);
  }

  private static byte[] damaged(Random random, byte[] line) {
    for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
      int replacement = random.nextInt(4) == 0 ? 0 : random.nextInt(256);
      line[random.nextInt(line.length)] = (byte) (replacement == '\n' || replacement == '\r' ? '"' : replacement);
    }
    return line;
  }

  private static Sample sample(Random random) {
    String name = oneOf(random, List.of("a", "a\r\nb", "é\u2028", "\uD83D\uDE00", "\"\\")) + random.nextInt(100);
    Key key = Key.of(name);
    byte[] value = new byte[random.nextInt(20)];
    random.nextBytes(value);
    long number = random.nextLong(Long.MAX_VALUE);
    Map<String, Object> fields = new HashMap<>(Map.of("key", name));
    KvRequest.Operation operation = switch (random.nextInt(4)) {
      case 0 -> {
        fields.putAll(Map.of("op", "put", "value", value, "version", number));
        yield new KvRequest.Put(key, value, new KvRequest.Condition.VersionIs(number));
      }
      case 1 -> {
        fields.putAll(Map.of("op", "add", "by", -number));
        yield new KvRequest.Add(key, -number);
      }
      case 2 -> {
        fields.put("op", "delete");
        yield new KvRequest.Delete(key, KvRequest.Condition.ALWAYS);
      }
      default -> {
        fields.putAll(Map.of("op", "get", "consistency", "lease"));
        yield new KvRequest.Get(key, KvRequest.Consistency.LEASE);
      }
    };
    UUID session = new UUID(random.nextLong(), random.nextLong());
    boolean isStamped = operation instanceof KvRequest.Write && random.nextBoolean();
    if (isStamped) {
      fields.putAll(Map.of("session", session, "sequence", number));
    }
    return new Sample(new String(Json.write(new TreeMap<>(fields)), UTF_8),
        new Accepted(operation, Optional.of(new SessionStamp(session, number)).filter(_ -> isStamped), 0));
  }

  private static <T> T oneOf(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<Line> parse(byte[] body) {
    return PipelineParser.parse(body, 1000, Caller.anonymous(Permissions.ALL));
  }
}
