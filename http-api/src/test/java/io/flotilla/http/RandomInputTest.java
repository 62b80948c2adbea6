package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.access.Permissions;
import io.flotilla.http.jobs.JobParser;
import io.flotilla.http.store.BatchParser;
import io.flotilla.http.store.EntityTags;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Whatever bytes a client sends, a parser accepts them or refuses them with a status of 4xx. */
class RandomInputTest {
  private static final String BATCH = """
      {"if":[{"key":"a","absent":true},{"key":"b","version":3}],
       "then":[{"op":"put","key":"ä","value":"MQ==","ttl":"5s"},{"op":"get","key":"c"}],
       "else":[{"op":"append","key":"d","value":""},{"op":"delete","key":"e"}]}""";
  private static final String JOB = """
      {"job":"grep","input":["/in/*","kv:a"],"output":"/out","reducers":2,"params":{"pattern":"x"}}""";
  private static final List<String> PIECES = List.of("null", "true", "-1", "1e999", "99999999999999999999", "\"\"", "\"\\ud800\"", "\"\\u0000\"",
      "[]", "{}", "[[[[[[[[[[[[[[[[[[", "\"", ",", ":", "\\");
  private static final List<Charset> CHARSETS = List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_8, StandardCharsets.UTF_8,
      StandardCharsets.UTF_16, StandardCharsets.UTF_32LE);
  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|\\w+");

  private final Random random = new Random(1);

  @Test
  void aBatch() {
    check(BATCH, body -> BatchParser.parse(body, 100, Caller.anonymous(Permissions.ALL)));
  }

  @Test
  void aJob() {
    check(JOB, JobParser::parse);
  }

  @Test
  void entityTags() {
    check("\"1\", W/\"22\" ,\"x\"", text -> EntityTags.parse("If-Match", new String(text, StandardCharsets.ISO_8859_1), true));
  }

  private void check(String valid, Consumer<byte[]> parser) {
    int accepted = 0;
    for (int run = 0; run < 10_000; run++) {
      try {
        parser.accept(damaged(valid));
        accepted++;
      } catch (RefusedException refused) {
        assertThat(refused.problem().kind().status).isBetween(400, 499);
      }
    }
    assertThat(accepted).isBetween(50, 9_000);
  }

  /** Replaces tokens, changes bytes, or cuts off the end. */
  private byte[] damaged(String valid) {
    String text = TOKEN.matcher(valid).replaceAll(token ->
        Matcher.quoteReplacement(random.nextInt(30) == 0 ? PIECES.get(random.nextInt(PIECES.size())) : token.group()));
    byte[] bytes = text.getBytes(CHARSETS.get(random.nextInt(CHARSETS.size())));
    for (int changes = random.nextInt(3); changes > 0; changes--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    }
    return random.nextInt(4) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
  }
}
