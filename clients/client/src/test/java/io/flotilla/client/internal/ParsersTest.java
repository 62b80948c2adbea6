package io.flotilla.client.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.net.URLDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParsersTest {
  private static final int SEEDS = 2000;
  private static final int[] CHARACTERS = "az09 \"\\/.%+?#&=\n\r\t\0{}[],:ä€\u2028😀".codePoints().toArray();

  static String text(Random random) {
    int[] chosen = random.ints(random.nextInt(20), 0, CHARACTERS.length).map(at -> CHARACTERS[at]).toArray();
    return new String(chosen, 0, chosen.length);
  }

  private static JsonObject parse(byte[] json) {
    return JsonObject.parse(json, 0, json.length);
  }

  @Test
  void whatIsWrittenIsReadAgain() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      String text = text(random);
      long number = random.nextLong();
      byte[] bytes = text(random).getBytes(UTF_8);
      JsonText json = new JsonText().with("text", text).with("bytes", bytes).with("flag", number < 0)
          .withObjects("items", List.of(new JsonText().with("number", number).toString()));

      JsonObject read = parse(json.utf8());

      assertThat(json.toString()).as("seed %d", seed).doesNotContain("\n", "\r");
      assertThat(new Object[] {read.string("text"), read.bytes("bytes"), read.bool("flag"),
          read.objects("items").get(0).number("number")}).as("seed %d", seed).containsExactly(text, bytes, number < 0, number);
    }
  }

  @Test
  void damagedJsonIsReadOrCalledMalformed() {
    byte[] valid = "{\"outcome\":\"not-applied\",\"detail\":\"ä\\u00e4\",\"a\":[{\"b\":null},-1.5e3,true]}".getBytes(UTF_8);
    for (int seed = 0; seed < 5 * SEEDS; seed++) {
      Random random = new Random(seed);
      byte[] json = Arrays.copyOf(valid, random.nextBoolean() ? valid.length : 1 + random.nextInt(valid.length));
      for (int at : random.ints(1 + random.nextInt(3), 0, json.length).toArray()) {
        json[at] = random.nextBoolean() ? (byte) random.nextInt() : (byte) CHARACTERS[random.nextInt(CHARACTERS.length)];
      }
      Throwable failure = catchThrowable(() -> parse(json));
      Answer answer = Answer.of(new Head(403, Map.of()), json, json.length);

      assertThat(answer.describe()).isNotEmpty();
      if (failure != null) {
        assertThat(failure).as("seed %d", seed).isInstanceOf(MalformedAnswerException.class);
        assertThat(answer.isRefusal()).as("seed %d", seed).isFalse();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[]", "null", "{}", "{\"n\":1}{}", "{\"n\":1", "{\"n\":1.5}", "{\"n\":\"1\"}", "{\"n\":null}",
      "{\"n\":9223372036854775808}"})
  void onlyAWholeNumberInOneObjectIsANumber(String json) {
    assertThatThrownBy(() -> parse(json.getBytes(UTF_8)).number("n")).isInstanceOf(MalformedAnswerException.class);
  }

  @Test
  void millionsOfTinyValuesAreRefused() {
    byte[] json = ("{\"a\":[" + "1,".repeat(3_000_000) + "1]}").getBytes(UTF_8);
    assertThatThrownBy(() -> parse(json)).isInstanceOf(MalformedAnswerException.class);
  }

  @ParameterizedTest
  @CsvSource({"200, 3, '\"7\"', true", "200, 3, 'W/\"7\"', true", "200, 3, '', false", "200, -3, '\"7\"', false",
      "200, 3, '\"99999999999999999999\"', false", "502, 3, '\"7\"', false"})
  void theHeadersOfASingleReadBecomeFields(int status, String version, String tag, boolean isRead) {
    Head head = new Head(status, Map.of("flotilla-version", version, "etag", tag));
    JsonObject body = Answer.of(head, "value and rest".getBytes(UTF_8), 5).body();

    assertThat(body.has("version")).isEqualTo(isRead);
    if (isRead) {
      assertThat(new Object[] {body.bytes("value"), body.number("version"), body.number("revision")})
          .containsExactly("value".getBytes(UTF_8), 3L, 7L);
    }
  }

  @Test
  void anyTextIsOneSegmentOfAPath() {
    for (int seed = 0; seed < SEEDS; seed++) {
      String key = text(new Random(seed));
      String target = Message.of("GET", "").withSegment(key).target();
      assertThat(target).matches("/[A-Za-z0-9%_-]*");
      assertThat(URLDecoder.decode(target, UTF_8)).isEqualTo("/" + key);
    }
  }
}
