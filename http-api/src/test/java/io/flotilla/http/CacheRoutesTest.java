package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.LeaseId;
import io.flotilla.settings.SettingsReader;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The groups of this server have no leader. {@code NearCacheTest} takes holds in a real cluster. */
class CacheRoutesTest {
  private static final String HOLD = "123e4567-e89b-12d3-a456-426614174000";
  private static final TestServer SERVER = new TestServer("flotilla.http.cached-prefixes = \"config/,flags/,\"");

  @AfterAll
  static void stop() {
    SERVER.close();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
      "HOLD?prefix=config/     | 503 | a group of the prefix does not reply in time",
      "HOLD?prefix=flags/eu/   | 503 | a group of the prefix does not reply in time",
      "HOLD?prefix=config      | 403 | 'config' must begin with one of the node's flotilla.http.cached-prefixes",
      "HOLD?prefix=            | 403 | '' must begin with one of",
      "HOLD                    | 400 | query parameter prefix: missing",
      "HOLD?prefix=config/%FF  | 400 | query parameter prefix",
      "1-1-1-1-1?prefix=flags/ | 400 | hold: must be a UUID"})
  void aHoldNeedsAUuidAndAListedPrefix(String target, int status, String detail) {
    HttpResponse<String> answer = SERVER.send("POST", "/v1/cache/holds/" + target.replace("HOLD", HOLD), "");
    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(detail);
  }

  @Test
  void onlyAKeyWithALeaseIsNotCacheable() {
    assertThat(read(List.of())).isEqualTo("404 true");
    assertThat(read(List.of(listed(Optional.empty())))).isEqualTo("200 true");
    assertThat(read(List.of(listed(Optional.of(new LeaseId(Key.of("a"), 1, "")))))).isEqualTo("200 false");
  }

  private static KvReply.Listing listed(Optional<LeaseId> lease) {
    return new KvReply.ListedKey(Key.of("a"), Optional.of(new byte[1]), 1, 1, 1, 1, lease);
  }

  private static String read(List<KvReply.Listing> found) {
    SERVER.store.answerWith(new KvReply.Listed(found, Optional.empty()));
    HttpResponse<String> answer = SERVER.get("/v1/cache/keys/a");
    return answer.statusCode() + " " + answer.headers().firstValue("Flotilla-Cacheable").orElseThrow();
  }

  @Test
  void onlyAListCanAllowAllKeys() {
    SettingsReader reader = SettingsReader.of(ConfigFactory.parseString("text = \"\", list = [\"\"]"));
    assertThat(reader.prefixes("text")).isEmpty();
    assertThat(reader.prefixes("list")).containsExactly("");
  }
}
