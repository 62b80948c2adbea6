package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.row.TableKeys;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the exports and imports of keys and tables, with a fake node. */
class KvTransferCommandsTest {
  private static final String ADMIN = "200 {'admin':true}";
  private static final String NO_QUOTAS = "200 {'quotas':[]}";
  private static final String ROOM = "200 {'nodes':[{'replicas':1,'freeBytes':1000000}]}";
  private static final String ABSENT = ScriptedNode.refusal(404);
  private static final String FITS = ScriptedNode.refusal(412);
  private static final String DONE = "200 {}";
  private static final String[] WRITE_OF_EMPTY_KEY = {NO_QUOTAS, ROOM, ADMIN, ABSENT, ABSENT, DONE};
  private static final String TABLE = "200 {'families':{'f':{}}}";

  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  @AutoClose
  private final ScriptedNode node = new ScriptedNode();
  @TempDir
  private Path folder;

  @Test
  void anExportMarksItsFirstAndItsLastLine() {
    assertThat(node.run(flotilla, "kv export", "200 {'items':[],'cursor':'c'}",
        "200 {'items':[{'key':'a','value':''},{'key':'b','value':''}],'cursor':'d'}",
        "200 {'items':[{'key':'c','value':''}],'cursor':'e'}", "200 {'items':[]}")).isZero();

    assertThat(flotilla.out().replace('"', '\'').lines()).containsExactly(
        "{'key':'a','value':'','first':true}", "{'key':'b','value':''}", "{'key':'c','value':'','last':true}");
  }

  @Test
  void anExportRefusesAKeyThatIsNotUtf8() {
    assertThat(node.run(flotilla, "kv export", "200 {'items':[{'key':'a\uFFFD','keyBytes':'Yf8=','value':''}]}")).isOne();

    assertThat(flotilla.out()).isEmpty();
    assertThat(flotilla.err()).contains("the key 'a\\xff' is not UTF-8");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {'key':'a','value':''}              | --prefix b              | the input has 1 key, but none with the prefix 'b'
      {'key':'a','value':'','lease':'x'}  | --prefix a --skip-leased | all selected keys have a lease
      {'key':'a','value':'','lease':'x'}  | --overwrite             | line 1: the key 'a' has a lease
      {'header':{},'kvs':[{'key':'YQ==','value':'','lease':7}]} | --from etcd | add --skip-leased
      [{'key':'a','value':'','flags':7}]  | --from consul           | add --drop-flags
      {'header':{}}                       | --from etcd --prefix a  | the input has no keys
      {'key':'a','value':'','first':true} | --overwrite             | the export is truncated
      {'key':'a','value':''}              | --prefix a --to-prefix= | line 1: with --to-prefix, the key has 0 bytes
      """)
  void anImportOfNothingOrOfAPartSendsNoRequest(String input, String options, String reason) throws IOException {
    assertThat(node.run(flotilla, "kv import " + fileWith(input) + " " + options)).isOne();

    assertThat(flotilla.err()).contains(reason, "Nothing was imported.");
    assertThat(node.requests).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"--prefix old/ --to-prefix new/, new%2Fa", "--to-prefix new/, new%2Fold%2Fa", "--prefix old/ --to-prefix=, a"})
  void anImportReplacesThePrefix(String options, String key) throws IOException {
    assertThat(node.run(flotilla, "kv import " + fileWith("{'key':'old/a','value':''}") + " " + options,
        WRITE_OF_EMPTY_KEY)).isZero();

    assertThat(node.requests.getLast()).startsWith("PUT /v1/kv/" + key + "?version=0");
  }

  @ParameterizedTest
  @CsvSource({"kv import, 43200000, 43200000ms", "backup restore, 43200000, 43200000ms", "kv import, 0, 1000ms"})
  void aKeyOfABackupGetsItsRemainingTime(String command, long leftMillis, String ttl) throws IOException {
    SavedKey.Lease lease = new SavedKey.Lease(1, "", Duration.ofDays(1), Duration.ofMillis(leftMillis));
    Path backup = backupWith(new SavedKey(Key.of("a"), new byte[0], 1, 1, 1, Optional.of(lease)));

    assertThat(node.run(flotilla, command + " " + backup + " --prefix a", WRITE_OF_EMPTY_KEY)).as(flotilla.err()).isZero();

    assertThat(node.requests.getLast()).startsWith("PUT /v1/kv/a?version=0&ttl=" + ttl);
  }

  @Test
  void aTableWithANewNameKeepsItsAgedCells() throws IOException {
    Family aging = Family.keeping(2).withMaxAge(Duration.ofDays(1));
    Path backup = backupWith(new SavedKey(Key.of(TableKeys.ofTable("web")), definitionOf(aging), 1, 1, 1, Optional.empty()));

    assertThat(node.run(flotilla, "backup restore " + backup + " --table web --as old", NO_QUOTAS, ROOM, ADMIN, ABSENT, FITS, ABSENT, DONE))
        .as(flotilla.err()).isZero();

    assertThat(node.bodies.getLast()).isEqualTo(new String(definitionOf(Family.keeping(2)), StandardCharsets.UTF_8));
    assertThat(flotilla.err()).contains("The table old has no maxAge");
  }

  private static byte[] definitionOf(Family family) {
    return StoredTable.CODEC.encode(new StoredTable.ActiveTable(new TreeMap<>(Map.of("f", family)), 0));
  }

  @Test
  void aRowWithoutValuesIsSkippedOnlyOnRequest() throws IOException {
    String command = "table web import " + fileWith("id,title\na,Home\nb,\n");

    assertThat(node.run(flotilla, command, TABLE)).isOne();
    assertThat(flotilla.err()).contains("line 3: the row 'b' has no value", "--skip-empty-rows", "Nothing was imported.");

    assertThat(node.run(flotilla, command + " --skip-empty-rows", TABLE, ADMIN, NO_QUOTAS, ROOM, ABSENT, FITS, DONE, DONE)).isZero();
  }

  @Test
  void numberedRowsReplaceThoseOfAnEarlierFileOnlyOnRequest() throws IOException {
    String command = "table web import --number-rows " + fileWith("name,title\n,Home\n");

    assertThat(node.run(flotilla, command, TABLE, "200 {'rows':[{'row':'00000001'}]}")).isOne();
    assertThat(flotilla.err()).contains("already has the row '00000001'", "--row-prefix", "--overwrite");

    assertThat(node.run(flotilla, command + " --overwrite", TABLE, ADMIN, NO_QUOTAS, ROOM, ABSENT, FITS, DONE, DONE)).isZero();
    assertThat(node.run(flotilla, command, TABLE, "200 {'rows':[]}", ADMIN, NO_QUOTAS, ROOM, ABSENT, FITS, DONE, DONE)).isZero();
  }

  @Test
  void aUserWhoMayOnlyReadIsRefusedBeforeTheFirstRow() throws IOException {
    assertThat(node.run(flotilla, "table web import " + fileWith("id,title\na,Home\n"), TABLE, "200 {'write':['tables/web2/']}")).isOne();

    assertThat(flotilla.err()).contains("no permission to write the table web");
  }

  private Path backupWith(SavedKey key) throws IOException {
    Path file = folder.resolve("shop.gz");
    try (OutputStream out = Files.newOutputStream(file);
        BackupWriter writer = new BackupWriter(out, new BackupHeader(Instant.EPOCH, "1.0.0", 1), AccessList.EMPTY)) {
      writer.write(key);
      writer.finish();
    }
    return file;
  }

  private Path fileWith(String input) throws IOException {
    return Files.writeString(folder.resolve("keys"), input.replace('\'', '"'));
  }
}
