package io.flotilla.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import io.flotilla.zookeeper.tree.Tally;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The format of a backup, and the message for each broken rule. */
class BackupFileTest {
  @Test
  void theGoldenFileIsReadAndHasTheLinesThatTheWriterWrites() throws IOException {
    byte[] golden;
    try (InputStream in = getClass().getResourceAsStream("/golden/backup-format-1.gz")) {
      golden = in.readAllBytes();
    }

    assertThat(Samples.keysOf(golden)).usingRecursiveComparison().isEqualTo(Samples.KEYS);
    try (BackupReader reader = BackupReader.open(new ByteArrayInputStream(golden))) {
      assertThat(reader.access()).isEqualTo(Samples.ACCESS);
      assertThat(reader.summary())
          .isEqualTo(new BackupSummary(Samples.HEADER, 6, 240, 2, Tally.EMPTY, 0, EtcdTally.EMPTY, Map.of(),
          "6dde8786228b72819beaf9daa451f1d21f001a16690378c56f38c546cd4b6a2a"));
    }
    // The compressed bytes depend on the JDK's zlib. The checksum covers the header, which has a later format.
    String expected = Samples.unpacked(golden).replace("\"format\":1", "\"format\":4")
        .replaceFirst("\"revision\":40}", "\"revision\":40,\"parts\":[],\"lacks\":[]}")
        .replaceFirst("6dde8786\\w+", "");
    assertThat(Samples.unpacked(Samples.backupOf(Samples.KEYS)).replaceFirst("(?<=\"sha256\":\")\\w+", "")).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2_000})
  void keysComeBackFromAStreamThatIsDrainedInBetween(int count) throws IOException {
    List<SavedKey> keys = Samples.randomKeys(new Random(count), count);
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (BackupWriter writer = new BackupWriter(page, Samples.HEADER, AccessList.EMPTY)) {
      for (SavedKey key : keys) {
        writer.write(key);
        page.writeTo(file);
        page.reset();
      }
      writer.finish();
    }

    assertThat(page.size()).as("what was held back").isLessThan(200_000);
    page.writeTo(file);
    assertThat(Samples.keysOf(file.toByteArray())).map(KeyLines::write)
        .containsExactlyElementsOf(keys.stream().map(KeyLines::write).toList());
  }

  @Test
  void aBackupMayBeUnpackedOrCompressedAgain() throws IOException {
    String text = Samples.unpacked(Samples.backupOf(Samples.KEYS));
    String ofWindows = "\uFEFF" + text.replace("\n", "\r\n\r\n");

    for (byte[] file : List.of(text.getBytes(UTF_8), Samples.gzipped(text.getBytes(UTF_8)), ofWindows.getBytes(UTF_16LE))) {
      assertThat(Samples.keysOf(file)).usingRecursiveComparison().isEqualTo(Samples.KEYS);
    }
  }

  @Test
  void plainLinesAreReadBack() throws IOException {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    Samples.KEYS.forEach(key -> lines.writeBytes(KeyLines.write(key)));

    assertThat(KeyLines.read(lines.toByteArray())).usingRecursiveComparison().isEqualTo(Samples.KEYS);
    assertThat(AccessLines.read(AccessLines.write(Samples.ACCESS))).isEqualTo(Samples.ACCESS);
  }

  @ParameterizedTest
  @CsvSource({"-5, 0", "31000, 30000"})
  void theTimeLeftOfALeaseIsWrittenWithinItsTtl(long leftMillis, long writtenMillis) throws IOException {
    SavedKey.Lease lease = new SavedKey.Lease(1, "", Duration.ofSeconds(30), Duration.ofMillis(leftMillis));
    byte[] line = KeyLines.write(new SavedKey(Key.of("a"), new byte[0], 1, 1, 1, Optional.of(lease)));

    assertThat(KeyLines.read(line).getFirst().lease().orElseThrow().left()).hasMillis(writtenMillis);
  }

  @Test
  void theWriterRefusesAKeyThatIsNotUtf8() {
    SavedKey saved = new SavedKey(new Key(new byte[] {'a', -128}), new byte[0], 1, 1, 1, Optional.empty());
    assertThatThrownBy(() -> Samples.backupOf(List.of(saved))).hasMessageContaining("6180 is not UTF-8");
  }

  @Test
  void theWriterRefusesKeysOutOfOrder() {
    assertThatThrownBy(() -> Samples.backupOf(List.of(Samples.KEYS.get(1), Samples.KEYS.get(1))))
        .isInstanceOf(IllegalArgumentException.class).hasMessage("the key 'a' must be above 'a'");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      "format":4,            | "format":6,"x":0,     | line 1: the backup has format 6, but this version reads only up to format 5
      "time":"2026           | "time":"26            | line 1: time = "26-12-26T17:00:00.250Z": must be a time
      "name":"ops","read"    | "name":"o s","read"   | line 2: name = "o s": must be a letter or digit
      "name":"shop","read"   | "name":"ops","read"   | line 3: name = "ops": must appear only once
      "admin":true           | "admin":1             | line 2: admin = 1: must be true or false
      ["cart/"]              | [7]                   | line 3: write = [7]: must be a string
      "name":"ops","hash"    | "name":"x","hash"     | line 4: name = "x": must be a user from an earlier line
      "hash":"ab             | "hash":"              | line 4: hash = "abab
      "MQ=="                 | "MQ"                  | line 7: value is not base64
      "MQ=="                 | "M*=="                | line 7: value is not base64
      "key":"a",             | "key":"",             | line 7: key has 0 bytes: must have 1 to 4096
      "key":"a",             | "key":"\\ud800",      | line 7: key = "\\ud800": must be valid Unicode
      "key":"a",             | "key":"a","key":"b",  | line 7: malformed JSON: Duplicate field 'key'
      "key":"a",             | "key":"a","ttl":1,    | line 7: unknown field 'ttl'
      "key":"a",             | "table":"a",          | line 7: unknown kind of line, with the fields [table, value,
      "key":"a",             | "name":"a",           | line 7: users and tokens must come before the keys
      "key":"empty"          | "key":"a"             | line 8: key = "a": must be above the previous key, 'a'
      "version":3            | "version":0           | line 6: version = 0: must be a whole number from 1
      "version":3,           | ``                    | line 6: version is missing
      "revision":9           | "revision":41         | line 6: revision = 41: must be at most the header's revision, 40
      "createdRevision":2    | "createdRevision":10  | line 6: createdRevision = 10: must be a whole number from 1 to 9
      "ttlMillis":30000      | "ttlMillis":5         | line 9: lease.ttlMillis = 5: must be a whole number from 1000 to 86400000
      "leftMillis":12345     | "leftMillis":30001    | line 9: lease.leftMillis = 30001: must be a whole number from 0 to 30000
      "number":"-            | "number":"-1          | line 9: lease.number = "-19223372036854775807": must be a whole number
      "keys":6               | "keys":7              | line 12: keys = 7: the file has 6
      "MQ=="                 | "Mg=="                | line 12: sha256 does not match the earlier lines
      """)
  void aBrokenRuleIsNamedWithItsLine(String intact, String broken, String message) throws IOException {
    String text = Samples.unpacked(Samples.backupOf(Samples.KEYS));

    assertRefused(text.replace(intact, broken).getBytes(UTF_8), message);
  }

  @Test
  void theLastLineMustBeThereAndBeLast() throws IOException {
    String text = Samples.unpacked(Samples.backupOf(Samples.KEYS));

    assertRefused(text.substring(0, text.indexOf("{\"keys\"")).getBytes(UTF_8), "line 12: the file is truncated");
    assertRefused((text + text).getBytes(UTF_8), "line 13: nothing may follow");
    assertRefused(text.getBytes(ISO_8859_1), "line 3: byte 30 is not UTF-8");
  }

  @Test
  void aLineThatNeverEndsIsRefused() {
    Lines lines = new Lines(new BlockStream() {
      @Override
      byte[] nextBlock() {
        return new byte[BLOCK_BYTES];
      }
    });

    assertThatThrownBy(lines::nextObject).hasMessage("line 1: too long: must have at most 128 MiB");
  }

  @Test
  void moreUsersThanAClusterCanHaveAreRefused() throws IOException {
    StringBuilder file = new StringBuilder(Samples.unpacked(Samples.backupOf(List.of())).lines().findFirst().orElseThrow());
    for (int user = 0; user < 10; user++) {
      file.append("\n{'name':'u%d','read':['%s'],'write':[],'operate':false,'jobs':false,'admin':false}"
          .formatted(user, "p".repeat(1 << 20)).replace('\'', '"'));
    }

    assertRefused(file.toString().getBytes(UTF_8), "line 9: too many users and tokens");
  }

  @Test
  void aForeignFileIsCalledWhatItIs() throws IOException {
    byte[] tar = ByteBuffer.allocate(1024).put(257, "ustar".getBytes(UTF_8)).array();
    byte[] ofConsul = ByteBuffer.wrap(tar.clone()).put("meta.json".getBytes(UTF_8)).array();
    byte[] ofEtcd = ByteBuffer.allocate(4096).putInt(16, 0xEDDA0CED).array();

    assertRefused(new byte[0], "line 1: not a backup, but an empty file");
    assertRefused("hello".getBytes(UTF_8), "line 1: not a backup, but a file of an unknown kind");
    assertRefused("{\"key\":\"a\",\"value\":\"\"}".getBytes(UTF_8), "line 1: not a backup, but an export of keys");
    assertRefused("{\"header\":{}}".getBytes(UTF_8), "line 1: not a backup, but the JSON of etcdctl");
    assertRefused(Samples.gzipped(tar), "line 1: the file is a tar archive");
    assertRefused(Samples.gzipped(ofConsul), "line 1: the file is a snapshot of Consul");
    assertRefused(ofEtcd, "line 1: the file is a snapshot of etcd");
    assertRefused(Samples.gzipped(Samples.backupOf(List.of())), "line 1: the file is compressed with gzip; unpack it first");
  }

  private static void assertRefused(byte[] file, String message) {
    assertThatThrownBy(() -> Samples.keysOf(file)).isInstanceOf(BadFileException.class).hasMessageStartingWith(message);
  }
}
