package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routes of the consistency check, with {@link FakeChecks}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CheckRoutesTest {
  @AutoClose
  private final TestServer server = new TestServer("");

  @Test
  void aCheckThatHasBegunSaysWhereToFollowIt() {
    HttpResponse<String> begun = server.send("POST", "/v1/groups/zk_1/check", "");

    assertThat(begun.statusCode()).isEqualTo(202);
    assertThat(begun.headers().firstValue("Location")).contains("/v1/groups/zk_1/check?index=7");
    assertThat(begun.body()).contains("\"index\":7,\"hashedBytes\":{\"n1\":100}");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      groups/g1/check?index=9   | 200 | "outcome":"equal","index":9
      groups/g2/check?index=7   | 200 | "outcome":"different","index":7,"minority":["n3"]
      groups/g3/check?index=7   | 409 | "check":{"group":"g3","outcome":"failed"
      groups/g4/check?index=7   | 404 | no such group
      groups/meta/check?index=7 | 503 | meta
      groups/G/check?index=7    | 400 | group: must be
      groups/g1/check           | 400 | index: missing
      groups/g1/check?index=0   | 400 | index: must be a whole number from 1
      groups/g1/check?index=x   | 400 | index: must be a whole number from 1
      checks                    | 200 | "text":"n3 differs","time":"1970-01-01T00:00:01Z"
      """)
  void onlyAComparisonGets200(String path, int status, String text) {
    HttpResponse<String> answer = server.get("/v1/" + path);

    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(text);
  }
}
