package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.settings.OldKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node must accept the configuration of commit c516f53. */
class OldKeysTest {
  private static final Config NODE = ConfigFactory.parseString("flotilla { node.id = n1, persistence.directory = data }");
  private static final Config OLD_FILE =
      ConfigFactory.parseFile(Path.of("../src/test/resources/c516f53/application.conf").toFile());

  @Test
  void theCompleteOldFileIsAcceptedWithOneWarningThatNamesEachOldKey() {
    List<String> warnings = new ArrayList<>();
    Config translated = OldKeys.translate(OLD_FILE, warnings::add);
    List<String> removed =
        OLD_FILE.entrySet().stream().map(entry -> entry.getKey()).filter(key -> !translated.hasPath(key)).toList();

    assertThat(removed).hasSize(47).noneMatch(key -> key.contains("tls") || key.contains("insecure"));
    assertThat(warnings).singleElement().asString().contains(removed);
    assertThat(NodeSettings.from(NODE.withFallback(OLD_FILE)).self().id()).isEqualTo("n1");
  }

  @Test
  void currentKeysGiveNoWarning() {
    List<String> warnings = new ArrayList<>();
    assertThat(OldKeys.translate(ConfigFactory.defaultReference(), warnings::add)).isEqualTo(ConfigFactory.defaultReference());
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      kv.max-sessions = 1000000                                          | kv.max-session-size           | 300000000
      kv.max-sessions = 100                                              | kv.max-session-size           | 48 MiB
      raft.snapshot-chunk-size = 64 KiB                                  | raft.catch-up-message-size    | 65536
      raft { snapshot-chunk-size = 64 KiB, catch-up-message-size = 1 MiB } | raft.catch-up-message-size  | 1 MiB
      raft.snapshot-chunk-size = ${flotilla.raft.max-append-size}        | raft.catch-up-message-size    | 196608
      mapreduce.backup { enabled = off, after = 5 s }                    | mapreduce.backup.after        | 1 d
      http.pekko.http.server.idle-timeout = 5 m                          | http.idle-timeout             | 5 m
      http.pekko.http.server.idle-timeout = infinite                     | http.idle-timeout             | 0
      http { pekko.http.server.idle-timeout = 60 s, idle-timeout = 2 m } | http.idle-timeout             | 2 m
      http.pekko.http.server.socket-options.so-send-buffer-size = 1 MiB  | http.send-buffer-size         | 1 MiB
      http.pekko.http.parsing.max-header-value-length = 32k              | http.max-header-value-size    | 32k
      http.pekko.http { server.parsing.max-header-count = 99, parsing.max-header-count = 64 } | http.max-headers | 99
      mapreduce.backup.enabled = on                                      | mapreduce.backup.after        | 5 s""")
  void oldKeysAreTranslated(String old, String key, String value) {
    assertThat(read(old).config().getString("flotilla." + key)).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      raft.journal-plugin = jdbc-journal   | flotilla.raft.journal-plugin = jdbc-journal: must be empty or
      raft.snapshot-plugin = jdbc-snapshot | flotilla.raft.snapshot-plugin = jdbc-snapshot: must be empty or
      mapreduce.backup.enabled = perhaps   | flotilla.mapreduce.backup.enabled = perhaps: must be on or off
      raft.thrifty-dely = 1 ms             | unknown setting flotilla.raft.thrifty-dely""")
  void whatCannotBeHonouredIsRefused(String old, String message) {
    assertThatThrownBy(() -> read(old)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(message);
  }

  private static NodeSettings read(String settings) {
    return NodeSettings.from(ConfigFactory.parseString("flotilla { %s }".formatted(settings)).withFallback(NODE));
  }
}
