package io.flotilla.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.kv.SavedKey;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Tally;
import io.flotilla.zookeeper.tree.Znode;
import io.flotilla.zookeeper.tree.ZnodeKind;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Identity;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ZooKeeper's tree in a backup. */
class ZnodeLinesTest {
  private static final BackupHeader HEADER = new BackupHeader(Samples.HEADER.time(), "1.0.0", 40, OptionalLong.of(9L << 32));
  private static final List<SavedZnode> ZNODES = List.of(
      znode("/", Optional.of(new byte[0]), ZnodeKind.PERSISTENT, 0),
      znode("/größe \"a\"", Optional.empty(), new ZnodeKind.Container(60_000), 0),
      znode("/ttl", Optional.of(new byte[] {0, -1}), new ZnodeKind.Ttl(5_000), 1_234));

  @Test
  void theReleasedFormatStaysReadable() throws IOException {
    try (InputStream in = getClass().getResourceAsStream("/golden/backup-format-2.gz")) {
      assertHasTheSamples(in.readAllBytes());
    }
  }

  @Test
  void aBackupKeepsEachFieldAndAReaderOfKeysSkipsTheTree() throws IOException {
    assertHasTheSamples(backup());
    assertThat(Samples.keysOf(backup())).usingRecursiveComparison().isEqualTo(Samples.KEYS);
    assertThat(Samples.unpacked(Samples.backupOf(Samples.KEYS))).contains("\"format\":4,").doesNotContain("zxid");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      "znode":"/ttl"     | "znode":"/ttl/"                        | line 8: znode '/ttl/': the path is not valid
      "ageMillis":1234   | "ageMillis":5001                       | the age must be from 0 to 5000 ms
      "ageMillis":1234   | "containerDelayMillis":1               | a container has no TTL
      "ageMillis":1234   | "ephemeralOwner":1                     | unknown field 'ephemeralOwner'
      "acl":[            | "acl":[1,                              | must be an array of objects
      "creates":-7       | "creates":2147483648                   | must be a whole number
      "czxid":1,         | "czxid":-1,                            | each zxid must be from 0
      "ageMillis":1234   | "ageMillis":1235                       | sha256 does not match
      "format":4         | "format":1                             | unknown field 'zxid'
      """)
  void aBrokenRuleIsNamed(String text, String replacement, String message) throws IOException {
    byte[] edited = Samples.unpacked(backup()).replace(text, replacement).getBytes(UTF_8);

    assertThatThrownBy(() -> Samples.keysOf(edited)).isInstanceOf(BadFileException.class).hasMessageContaining(message);
  }

  @Test
  void aRandomlyChangedLineIsRefusedOrGivesAValidZnode() {
    Random random = new Random(1);
    String alphabet = "\"{}[]:,-019e./\\n ";
    for (int round = 0; round < 3_000; round++) {
      byte[] line = ZnodeLines.write(ZNODES.get(random.nextInt(ZNODES.size())));
      line[random.nextInt(line.length)] = (byte) alphabet.charAt(random.nextInt(alphabet.length()));
      try {
        assertThat(ZnodeLines.read(line)).as("round %s", round).allMatch(znode -> znode.problem().isEmpty());
      } catch (BadFileException refused) {
        assertThat(refused).hasMessageStartingWith("line 1: ");
      }
    }
  }

  private static void assertHasTheSamples(byte[] file) throws IOException {
    try (BackupReader reader = BackupReader.open(new ByteArrayInputStream(file))) {
      List<SavedZnode> znodes = new ArrayList<>();
      Tally tally = Tally.EMPTY;
      for (Optional<SavedZnode> next = reader.nextZnode(); next.isPresent(); next = reader.nextZnode()) {
        znodes.add(next.get());
        tally = tally.plus(next.get());
      }
      assertThat(znodes).usingRecursiveComparison().isEqualTo(ZNODES);
      assertThat(reader.summary()).extracting(BackupSummary::header, BackupSummary::znodes, BackupSummary::keys)
          .containsExactly(HEADER, tally, (long) Samples.KEYS.size());
    }
  }

  private static byte[] backup() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (BackupWriter writer = new BackupWriter(file, HEADER, Samples.ACCESS)) {
      for (SavedZnode znode : ZNODES) {
        writer.write(znode);
      }
      for (SavedKey key : Samples.KEYS) {
        writer.write(key);
      }
      writer.finish();
    }
    return file.toByteArray();
  }

  private static SavedZnode znode(String path, Optional<byte[]> data, ZnodeKind kind, long ageMillis) {
    List<Acl> acl = List.of(new Acl(Acl.READ, Identity.ANYONE), new Acl(Acl.ALL, new Identity("digest", "ann:hash=")));
    return new SavedZnode(path, data, acl, kind, new Znode.Stamp(1, 1_700_000_000_000L), new Znode.Stamp(2, 1_800_000_000_000L),
        3, -1, -7, 4, ageMillis);
  }
}
