package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Memory;
import io.flotilla.os.ProcessLimits;
import io.flotilla.settings.SettingsReader;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpSettingsTest {

  private static Config config(String text) {
    return ConfigFactory.parseString(text)
        .withFallback(ConfigFactory.parseString("flotilla.kv.max-value-size = 1 MiB"))
        .withFallback(ConfigFactory.parseResources("reference.conf"));
  }

  private static HttpSettings read(String text) {
    return HttpSettings.from(config(text), ProcessLimits.ofProcess(), new ConnectionPool(new Memory(256 << 20, 256 << 20)));
  }

  @Test
  void defaultsAreValid() {
    HttpSettings settings = read("");

    assertThat(settings.host()).isEqualTo("127.0.0.1");
    assertThat(settings.maxValueBytes()).isEqualTo(1 << 20);
    assertThat(settings.maxRequestBytesInFlight()).isGreaterThanOrEqualTo(settings.maxBatchBytes());
    assertThat(settings.bodyTimeout()).isEqualTo(Duration.ofSeconds(30));
    assertThat(settings.tls()).isEmpty();
  }

  @Test
  void foldersCanBeGivenAsOneText() {
    assertThat(SettingsReader.of(config("flotilla.mapreduce.folders = \"/a,/b\"")).absolutePaths("flotilla.mapreduce.folders"))
        .map(Object::toString).containsExactly("/a", "/b");
  }

  @ParameterizedTest(name = "{0} = {1} is refused: {2}")
  @CsvSource(delimiter = '|', value = {
      "flotilla.http.port | 65536 | from 0 to 65535",
      "flotilla.http.port | -1 | from 0 to 65535",
      "flotilla.http.port | http | from 0 to 65535",
      "flotilla.http.host | '' | not blank",
      "flotilla.http.max-connections | 0 | from 1 to 1000000",
      "flotilla.http.max-request-bytes-in-flight | 1 MiB | 4194304 bytes or more",
      "flotilla.http.max-request-bytes-in-flight | plenty | 4194304 bytes or more",
      "flotilla.http.max-batch-size | 0 | from 1 to 1073741824",
      "flotilla.http.body-timeout | 0 s | from 1 to 3600000 ms",
      "flotilla.http.body-timeout | soon | from 1 to 3600000 ms",
      "flotilla.kv.max-value-size | 2 GiB | from 1 to 1073741824"})
  void anInvalidValueIsReportedWithItsKeyAndTheRange(String key, String value, String range) {
    assertThatThrownBy(() -> read("%s = \"%s\"".formatted(key, value)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(key + " = " + value, range);
  }
}
