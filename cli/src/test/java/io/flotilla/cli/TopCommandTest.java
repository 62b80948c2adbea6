package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code top} with a fake node. */
class TopCommandTest {
  private static final String BUSY = """
      200 {'nodes':[{'id':'n1'},{'id':'n2'}],'silentNodes':['n3'],
       'ports':[{'port':'etcd','requests':2000,'bytes':4096},{'port':'s3','requests':0,'bytes':9}],
       'users':[{'name':'','port':'etcd','requests':1500,'bytes':1024},{'name':'shop','port':'s3','requests':0,'bytes':9}],
       'prefixes':[{'name':'a\\n\\u001b[2J%s','port':'etcd','requests':20,'bytes':1}]}""";

  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  @AutoClose
  private final ScriptedNode node = new ScriptedNode();

  @Test
  void eachRowIsOneLineWithItsShareOfItsPort() {
    assertThat(node.run(flotilla, "top", BUSY)).isZero();

    assertThat(flotilla.out()).isEqualToNormalizingNewlines("""
        The last minute on n1, n2, by requests:

        PORT  REQUESTS  BYTES
        etcd  2,000     4.0 KiB
        s3    0         9 B

        PORT  REQUESTS  BYTES    SHARE  USER
        etcd  1,500     1.0 KiB  75%    (anonymous)
        s3    0         9 B      0%     shop

        PORT  REQUESTS  BYTES  SHARE  KEY PREFIX
        etcd  20        1 B    1%     a\\n\\u001b[2J%s

        Not counted (no response): n3.
        """);
  }

  @Test
  void aThrottledUserHasItsMeanWait() {
    String answer = "200 {'throttled':[{'name':'shop','port':'etcd','requests':2000,'refused':3,'waitedMillis':90000}]}";
    assertThat(node.run(flotilla, "top", answer)).isZero();
    assertThat(flotilla.out()).isEqualToNormalizingNewlines("""
        PORT  WAITED  MEAN WAIT  REFUSED  THROTTLED USER
        etcd  2,000   45 ms      3        shop
        """);
  }

  @Test
  void theOptionsReachTheNode() {
    assertThat(node.run(flotilla, "top --by bytes --port etcd --limit 3", BUSY)).isZero();

    assertThat(node.requests).containsExactly("GET /v1/top?by=bytes&limit=3&port=etcd");
    assertThat(flotilla.out()).contains("25%    (anonymous)");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      top --port s3   | 200 {'nodes':[{'id':'n1'}]}   | 0 | No s3 requests in the last minute on n1.
      top             | 200 {'unaskedNodes':['n2']}   | 0 | below level 7, so ask each with --endpoint: n2.
      top --json      | 200 {'ports':[]}              | 0 | {"ports":[]}
      top             | 404 {'outcome':'not-applied','missing':'route'} | 1 | runs an older version
      top --limit 101 | unused                        | 2 | --limit = 101: must be from 1 to 100
      top --port 2379 | unused                        | 2 | --port
      """)
  void withoutRowsTheCommandSaysWhy(String line, String answer, int status, String text) {
    assertThat(node.run(flotilla, line, answer)).isEqualTo(status);
    assertThat(status == 0 ? flotilla.out() : flotilla.err()).contains(text);
  }
}
