package io.flotilla.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import org.junit.jupiter.api.Test;

class JsonKeysTest {
  @Test
  void onlyAKeyThatIsNotUtf8AlsoHasItsBytes() {
    assertThat(jsonOf(new Key(new byte[] {'a', -1}))).startsWith("{'key':'a\uFFFD','keyBytes':'Yf8=','value':''");
    assertThat(jsonOf(Key.of("a\uFFFD"))).startsWith("{'key':'a\uFFFD','value':''");
  }

  private static String jsonOf(Key key) {
    return new String(Json.write(new KvReply.Item(key, new byte[0], 1, 1)), UTF_8).replace('"', '\'');
  }
}
