package io.flotilla.s3;

import static io.flotilla.s3.DocumentsTest.assertRefused;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.s3.form.FormPolicy;
import io.flotilla.s3.form.FormReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parsers of a form and of its policy. */
class FormTest {
  private static final String TYPE = "multipart/form-data; boundary=\"ab\"";
  private static final String HEAD = """
      --ab
      Content-Disposition: form-data; name="Key"

      up/${filename}
      --ab
      content-disposition: form-data; filename="C:\\a; name=b.txt"; name=file
      Content-Type: text/plain

      """.replace("\n", "\r\n");
  private static final String TAIL =
      "\r\n--ab\r\nContent-Disposition: form-data; name=\"submit\"\r\n\r\nSend\r\n--ab--\r\n";
  private static final String POLICY = """
      {"expiration": "2027-01-01T12:00:00.000Z", "conditions": [{"bucket": "web"}, ["starts-with", "$Key", "up/"],
      ["starts-with", "$Content-Type", "image/"], ["content-length-range", 1, 10]]}""";
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  @Test
  void aFileArrivesUnchangedHoweverItIsSplit() throws IOException {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      String file = Stream.generate(() -> List.of("\r\n", "--", "a", "\r\n--a", "--ab", "x".repeat(random.nextInt(9_000)), "\u00ff")
          .get(random.nextInt(7))).limit(random.nextInt(40)).collect(Collectors.joining()).replace("\r\n--ab", "\r\n--a-b");
      FormReader reader = new FormReader(inPieces(HEAD + file + TAIL, random), TYPE);

      assertThat(reader.readFields())
          .isEqualTo(new FormReader.Form(new TreeMap<>(Map.of("key", "up/${filename}")), "a; name=b.txt"));
      assertThat(new String(reader.file().readAllBytes(), ISO_8859_1)).as("seed %d", seed).isEqualTo(file);
      assertThat(reader.readRest()).containsExactly("submit");
    }
  }

  private static InputStream inPieces(String body, Random random) {
    int most = 1 << random.nextInt(17);
    return new ByteArrayInputStream(body.getBytes(ISO_8859_1)) {
      @Override
      public synchronized int read(byte[] bytes, int offset, int length) {
        return super.read(bytes, offset, Math.min(length, 1 + random.nextInt(most)));
      }
    };
  }

  @Test
  void aDamagedFormIsTheClientsFault() {
    assertThat(Damage.countRefusals(HEAD + "bytes" + TAIL, 2_000, FormTest::read)).isBetween(1_000, 1_999);
    assertThat(Damage.countRefusals(POLICY, 1_000, FormTest::policyOf)).isBetween(500, 999);
  }

  @Test
  void aFormThatIsCutOffOrTooLongIsRefused() {
    String whole = HEAD + "bytes" + TAIL;
    IntStream.range(0, whole.length() - 2)
        .forEach(length -> assertRefused("MalformedPOSTRequest", () -> read(whole.substring(0, length))));
    assertRefused("MaxPostPreDataLengthExceededError",
        () -> read(whole.replace("up/", "u".repeat(FormReader.MAX_FIELD_BYTES))));
    assertRefused("InvalidArgument", () -> read(whole.replace("name=file", "name=key")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|',
      value = {"key|up/a|", "x-ignore-me|1|", "content-type|image/png, image/gif|", "key|upper|$key", "bucket|web2|$bucket",
      "content-type|image/png, text/html|$content-type", "acl|public-read|Extra input fields: acl"})
  void eachFieldNeedsAConditionThatHolds(String field, String value, String failure) {
    Map<String, String> fields =
        new HashMap<>(Map.of("bucket", "web", "key", "up/", "content-type", "image/", "policy", ""));
    fields.put(field, value);
    if (failure == null) {
      policyOf(POLICY).check(fields, NOW);
      assertThatThrownBy(() -> policyOf(POLICY).check(fields, NOW.plus(Duration.ofDays(1))))
          .hasMessageContaining("Policy expired");
    } else {
      assertThatThrownBy(() -> policyOf(POLICY).check(fields, NOW)).hasMessageContaining(failure);
    }
  }

  private static FormPolicy policyOf(String json) {
    return FormPolicy.parse(Base64.getEncoder().encodeToString(json.getBytes(ISO_8859_1)));
  }

  private static void read(String body) {
    FormReader reader = new FormReader(new ByteArrayInputStream(body.getBytes(ISO_8859_1)), TYPE);
    reader.readFields();
    try {
      reader.file().transferTo(OutputStream.nullOutputStream());
    } catch (IOException unexpected) {
      throw new UncheckedIOException(unexpected);
    }
    reader.readRest();
  }
}
