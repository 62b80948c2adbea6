package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.HeapShare;
import io.flotilla.cli.transfer.Formats.Origin;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The inputs of an import: as people save them, with broken rules, and with random damage. */
class FormatsTest {
  /** Each has the same three keys. */
  private static final Map<Origin, String> CLEAN = Map.of(
      Origin.FLOTILLA, """
          {"key":"a","value":"MQ==","first":true}
          {"key":"folder/","value":""}
          {"key":"größe😀","value":"eDx5","version":1,"revision":7}
          {"key":"leased","value":"MQ==","lease":"AAF0lLXX","last":true}
          """,
      Origin.ETCD, """
          {"header":{"cluster_id":15372724592520937737,"revision":4},"kvs":[
          {"key":"YQ==","create_revision":2,"mod_revision":2,"version":1,"value":"MQ=="},
          {"key":"Zm9sZGVyLw==","version":1,"lease":"0"},{"key":"Z3LDtsOfZfCfmIA=","value":"eDx5"},
          {"key":"/w==","value":"eA==","lease":2139107239483174664}],"count":4}
          """,
      Origin.CONSUL, """
          [
          \t{"key": "a", "flags": 0, "value": "MQ=="},
          \t{"key": "folder/", "flags": 0, "value": null},
          \t{"key": "größe😀", "flags": 18446744073709551615, "value": "eDx5"}
          ]
          """);
  private static final Selection.Losses LOSSES = new Selection.Losses(true, true);
  private static final List<String> KEYS = List.of("a=1", "folder/=", "größe😀=x<y");

  @ParameterizedTest
  @EnumSource
  void filesAreReadAsPeopleSaveThem(Origin origin) throws IOException {
    String clean = CLEAN.get(origin);
    String ofWindows = "\uFEFF\r\n" + clean.replace("\n", "\r\n \r\n");

    for (byte[] file : List.of(clean.getBytes(UTF_8), clean.strip().getBytes(UTF_8),
        clean.replace('\n', '\r').getBytes(UTF_8), ofWindows.getBytes(UTF_8), ofWindows.getBytes(UTF_16LE),
        ofWindows.getBytes(UTF_16BE), gzipped(ofWindows.getBytes(UTF_16LE)))) {
      assertThat(keysOf(file, origin)).isEqualTo(KEYS);
    }
  }

  @Test
  void noCharacterOfUtf16IsLostAtTheEndOfABuffer() throws IOException {
    String key = "😀".repeat(1_000);
    String lines = "\uFEFF" + "{\"key\":\"%s\",\"value\":\"\"} \n".formatted(key).repeat(100);

    assertThat(keysOf(lines.getBytes(UTF_16LE), Origin.FLOTILLA)).hasSize(100).containsOnly(key + "=");
  }

  /** The damage is a lone surrogate, a number beyond Unicode, or half a character at the end. */
  @ParameterizedTest
  @CsvSource({"UTF-16BE, d800, 9", "UTF-16BE, dc00, 9", "UTF-16BE, d800, 0", "UTF-16BE, 00, 0",
      "UTF-32BE, 0000d800, 9", "UTF-32BE, 00110000, 9", "UTF-32BE, 0000, 0"})
  void damagedUtf16AndUtf32AreRefusedNearTheirLine(Charset charset, String damage, int linesAfter) {
    String line = "{\"key\":\"a\",\"value\":\"\"}" + " ".repeat(1_000) + "\n";
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes(("\uFEFF" + line.repeat(990)).getBytes(charset));
    file.writeBytes(HexFormat.of().parseHex(damage));
    file.writeBytes(line.repeat(linesAfter).getBytes(charset));

    assertThatThrownBy(() -> keysOf(file.toByteArray(), Origin.FLOTILLA))
        .hasMessageMatching("line 9\\d\\d: the text in " + charset + " is truncated or damaged, here or soon after");
  }

  @ParameterizedTest
  @CsvSource({"FLOTILLA, '', 0, 1, 0", "FLOTILLA, g, 3, 0, 0", "ETCD, '', 0, 1, 0", "CONSUL, '', 0, 0, 1",
      "CONSUL, a, 2, 0, 0"})
  void whatIsLeftOutIsCounted(Origin origin, String prefix, long outside, long leased, long flagged) throws IOException {
    Selection selection = new Selection(prefix, LOSSES, entry -> assertThat(entry.key().toString()).startsWith(prefix));

    Formats.read(new ByteArrayInputStream(CLEAN.get(origin).getBytes(UTF_8)), origin, selection);

    assertThat(List.of(selection.outside(), selection.leased(), selection.flagged()))
        .containsExactly(outside, leased, flagged);
  }

  @Test
  void aBackupCanBeReadWithoutItsLeasedKeysAndMustBeWhole() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (BackupWriter writer = new BackupWriter(file, new BackupHeader(Instant.EPOCH, "1.0.0", 1), AccessList.EMPTY)) {
      writer.write(new SavedKey(Key.of("a"), new byte[] {'1'}, 1, 1, 1, Optional.empty()));
      writer.write(new SavedKey(Key.of("b"), new byte[0], 1, 1, 1,
          Optional.of(new SavedKey.Lease(1, "", Duration.ofSeconds(1), Duration.ZERO))));
      writer.finish();
    }

    assertThat(keysOf(file.toByteArray(), Origin.FLOTILLA)).containsExactly("a=1");
    assertThatThrownBy(() -> keysOf(Arrays.copyOf(file.toByteArray(), file.size() - 1), Origin.FLOTILLA))
        .hasMessageContaining("truncated");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      FLOTILLA | ``                                          | line 1: the input is empty
      FLOTILLA | ~~{"key":"a","value":"hello"}               | line 3: value is not base64
      FLOTILLA | {"key":"a","value":1}                       | line 1: value is not base64
      FLOTILLA | {"key":"a"}                                 | line 1: value is missing
      FLOTILLA | {"key":"","value":""}                       | line 1: key has 0 bytes
      FLOTILLA | {"key":"a","value":"","ttl":"1h"}           | line 1: unknown field 'ttl'
      FLOTILLA | {"key":"a","value":""}{"key":"b"}           | line 1: must have only one JSON object
      FLOTILLA | {~"key":"a",~"value":""}                    | line 1: the JSON is truncated, or does not end on this line
      FLOTILLA | null                                        | line 1: must be a JSON object, not null
      FLOTILLA | {"header":{}}                               | line 1: the input is the JSON of etcdctl; use --from etcd
      FLOTILLA | [{"key":"a"}]                               | line 1: the input is a JSON array; for Consul's export, use --from consul
      ETCD     | {"key":"a","value":""}                      | line 1: the input is from Flotilla; leave out --from
      ETCD     | a~1                                         | line 1: the input must be the output of: etcdctl get '' --prefix -w json
      ETCD     | {"kvs":[{"key":"YQ==","value":""}],"more":true} | line 1: "more":true, so etcd has returned only a part
      ETCD     | {"header":{},"count":2}                     | line 1: "count":2, but the input has 0 entries
      ETCD     | {"kvs":[{"key":"YQ=="}]}                    | line 1: no entry has a value; run etcdctl without --keys-only
      ETCD     | {"kvs":[{"key":"YQ=="},{"key":"Yf8="}]}     | line 1, entry 2: key 'a\\xff' is not UTF-8
      ETCD     | {"kvs":[{"key":"YQ==","valve":"MQ=="}]}     | line 1, entry 1: unknown field 'valve'
      ETCD     | {"kvs":{}}                                  | line 1: the keys must be a JSON array
      ETCD     | {"header":{},"deleted":1}                   | line 1: unknown field 'deleted'
      ETCD     | {"header":{}}~{"header":{}}                 | line 2: the input must have only one JSON document
      CONSUL   | [{"key":"a","value":""},~{"key":"b"}]       | line 2, entry 2: value is missing
      CONSUL   | [{"key":"a","value":""},null]               | line 1, entry 2: must be a JSON object
      CONSUL   | [{"key":"a","value":""},~                   | line 2, entry 2: the JSON is truncated
      """)
  void badInputIsRefusedWithItsPlace(Origin origin, String input, String message) {
    assertThatThrownBy(() -> keysOf(input.replace('~', '\n').getBytes(UTF_8), origin))
        .isInstanceOf(BadFileException.class).hasMessageStartingWith(message);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      FLOTILLA | {"key":"a","value":          | line 1
      ETCD     | {"kvs":[{"key":"YQ==","value": | line 1, entry 1
      CONSUL   | [{"key":"a","value":         | line 1, entry 1
      """)
  void anEntryThatMightFillTheHeapIsRefused(Origin origin, String start, String place) {
    assertThatThrownBy(() -> keysOf((start + '"' + "A".repeat(HeapShare.BYTES + 100_000)).getBytes(UTF_8), origin))
        .hasMessageStartingWith(place + ": too long: must have at most");
    assertThatThrownBy(() -> keysOf((start + '[' + "{},".repeat(300_000)).getBytes(UTF_8), origin))
        .hasMessageStartingWith(place + ": too many values: must have at most");
  }

  @ParameterizedTest
  @EnumSource
  void textInAnotherEncodingIsRefused(Origin origin) {
    byte[] file = CLEAN.get(origin).replace("\"key\"", "\"kéy\"").getBytes(ISO_8859_1);

    assertThatThrownBy(() -> keysOf(file, origin)).isInstanceOf(BadFileException.class).hasMessageContaining("is not UTF-8");
  }

  @ParameterizedTest
  @EnumSource
  void eachTruncationIsRefused(Origin origin) throws IOException {
    byte[] plain = CLEAN.get(origin).strip().getBytes(UTF_8);

    for (byte[] file : List.of(plain, gzipped(plain))) {
      for (int length = 0; length < file.length; length++) {
        byte[] cut = Arrays.copyOf(file, length);
        assertThat(catchThrowable(() -> keysOf(cut, origin))).as("length " + length).isInstanceOf(BadFileException.class);
      }
    }
  }

  @Test
  void eachStartOfAnExportNeedsAnEnd() throws IOException {
    String whole = CLEAN.get(Origin.FLOTILLA);
    String start = whole.substring(0, whole.indexOf('\n') + 1);

    assertThat(keysOf((whole + whole).getBytes(UTF_8), Origin.FLOTILLA)).hasSize(6);
    assertThat(keysOf(whole.replaceAll(",.(first|last).:true", "").getBytes(UTF_8), Origin.FLOTILLA)).isEqualTo(KEYS);
    for (String cut : List.of(start, start + whole, whole + start, whole.substring(start.length()))) {
      assertThatThrownBy(() -> keysOf(gzipped(cut.getBytes(UTF_8)), Origin.FLOTILLA)).hasMessageContaining("is truncated");
    }
  }

  /** These formats have no checksum, so some damage gives other valid input. A changed byte can then change only one key. */
  @ParameterizedTest
  @EnumSource
  void randomDamageIsRefusedWithItsPlaceOrStaysInOneKey(Origin origin) throws IOException {
    byte[] clean = CLEAN.get(origin).getBytes(UTF_8);
    int refused = 0;

    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      byte[] file = clean.clone();
      file[random.nextInt(file.length)] = random.nextBoolean() ? (byte) random.nextInt()
          : clean[random.nextInt(clean.length)];
      try {
        assertThat(keysOf(file, origin)).as("seed " + seed).hasSizeLessThan(4).filteredOn(KEYS::contains)
            .hasSizeGreaterThan(1);
      } catch (BadFileException bad) {
        assertThat(bad).as("seed " + seed).hasMessageMatching("line \\d+(, entry \\d)?: \\P{Cntrl}+")
            .hasMessageNotContainingAny("Source:", "Feature");
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(1_400);
  }

  private static List<String> keysOf(byte[] file, Origin origin) throws IOException {
    List<String> keys = new ArrayList<>();
    Formats.read(new ByteArrayInputStream(file), origin,
        new Selection("", LOSSES, entry -> keys.add(entry.key() + "=" + new String(entry.value(), UTF_8))));
    return keys;
  }

  private static byte[] gzipped(byte[] bytes) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(file)) {
      out.write(bytes);
    }
    return file.toByteArray();
  }
}
