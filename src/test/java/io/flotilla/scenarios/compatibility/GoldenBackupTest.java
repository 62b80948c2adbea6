package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores the backups of a {@link GoldenFolder} into empty nodes. Only such a restore loads their quotas. */
@Tag("slow")
@Tag("release")
class GoldenBackupTest {
  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#releasedFromSix")
  void aRestoredNodeHasTheQuotasOfTheFolder(int level, @TempDir Path folder) throws Exception {
    GoldenFolder.unpack(level, folder);
    Exchange recorded = Exchange.readAll(Levels.file(level, GoldenFolder.ANSWERS)).stream()
        .filter(exchange -> exchange.title().equals("GET /v1/quotas")).findFirst().orElseThrow();
    for (String backup : List.of(GoldenFolder.BACKUP, GoldenFolder.REPOSITORY)) {
      Path target = Files.createDirectory(folder.resolve("from-" + backup));
      try (SingleNode node = new SingleNode(target, level); Player player = node.player()) {
        GoldenFolder.backup(node, target, "restore ../" + backup);
        JsonNode restored = player.record(List.of(recorded)).getFirst().answer();
        assertThat(limitsIn(restored)).as(backup).isNotEmpty().isEqualTo(limitsIn(recorded.answer()));
      }
    }
  }

  private static List<List<JsonNode>> limitsIn(JsonNode answer) {
    return answer.at("/body/quotas").valueStream()
        .map(quota -> List.of(quota.path("prefix"), quota.at("/limit/bytes"), quota.at("/limit/keys"))).toList();
  }
}
