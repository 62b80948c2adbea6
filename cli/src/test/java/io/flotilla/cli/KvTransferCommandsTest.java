package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code kv export} and {@code kv import}, with a fake node. */
class KvTransferCommandsTest {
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
      {'key':'a','value':'','lease':'x'}  | --prefix a              | all selected keys have a lease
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
        "200 {'admin':true}", ScriptedNode.refusal(404), ScriptedNode.refusal(412), ScriptedNode.refusal(404), "200 {}")).isZero();

    assertThat(node.requests.getLast()).startsWith("PUT /v1/kv/" + key + "?version=0");
  }

  private Path fileWith(String input) throws IOException {
    return Files.writeString(folder.resolve("keys"), input.replace('\'', '"'));
  }
}
