package io.flotilla.cli.backup;

import io.flotilla.backup.contents.Parts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** What {@code status} says about backups. */
public final class BackupStatus {
  private BackupStatus() {}

  /** {@code state} is the answer of {@code GET /v1/backup/state}. */
  public static String describe(JsonNode state) {
    if (state.path("closed").asBoolean()) {
      return "The cluster is closed until a restore completes.";
    }
    Optional<Instant> complete = timeIn(state.path("lastBackup"));
    JsonNode partial = state.path("partialBackup");
    Optional<Instant> last = timeIn(partial.path("time"));
    if (last.isEmpty()) {
      return complete.map(time -> "The last backup is from %s.".formatted(shown(time))).orElse("There is no backup yet.");
    }
    String lacking = "The last backup is from %s, and lacks %s.".formatted(shown(last.get()),
        Parts.describe(partial.path("lacks").valueStream().map(JsonNode::asString).toList()));
    return last.equals(complete) ? lacking : lacking + complete
        .map(time -> " The last complete one is from %s.".formatted(shown(time))).orElse(" There is no complete backup yet.");
  }

  private static Optional<Instant> timeIn(JsonNode field) {
    return Optional.ofNullable(field.stringValue(null)).map(Instant::parse);
  }

  private static Instant shown(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }
}
