package io.flotilla.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.common.Json;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What {@code files check} concludes from a node's first and last report. */
class CheckResultTest {

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      {'damagedBlocks':5} | 'report':{'damagedBlocks':7,'copiedBytes':2048} | true  | repaired 2 damaged blocks, and rewrote 2.0 KiB
      {}                  | 'report':{'damagedBlocks':1,'pendingCopies':1}  | true  | found 1 damaged block
      {}                  | 'report':{'unreadablePieces':1}                 | false | Data of unfinished uploads
      null                | 'report':{}                                     | false | n1 did not respond
      {}                  | 'report':null                                   | false | n1 did not respond
      {}                  | 'report':{},'incarnation':'new'                 | false | n1 has restarted
      {'damagedBlocks':5} | 'report':{},'incarnation':'new'                 | false | found 0 damaged blocks
      null                | 'report':null,'state':'lost','chunks':1         | false | n1 did not respond
      null                | 'report':null,'state':'lost','chunks':0         | true  | No bytes are lost
      """)
  void onlyAWholeCheckWithoutLossSucceeds(String firstReport, String last, boolean isOk, String text) throws IOException {
    CheckResult result = CheckResult.of(status("'report':" + firstReport), status(last), json("{'objects':[]}"));

    assertThat(result.ok()).isEqualTo(isOk);
    assertThat(String.join("\n", result.lines())).contains(text);
  }

  @Test
  void theKeyOfADamagedObjectCannotControlTheTerminal() throws IOException {
    JsonNode status = status("'report':{}");
    CheckResult result = CheckResult.of(status, status, json("{'objects':[{'bucket':'b','key':'a\\n\\u001b[2J'}],'more':true}"));

    assertThat(result.ok()).isFalse();
    assertThat(String.join(" ", result.lines())).contains("s3://b/a", "More objects").doesNotContain("\n", "\u001b");
  }

  private static JsonNode status(String fields) throws IOException {
    return json("{'nodes':[{'id':'n1',%s}]}".formatted(fields));
  }

  private static JsonNode json(String text) throws IOException {
    return Json.JSON.readTree(text.replace('\'', '"'));
  }
}
