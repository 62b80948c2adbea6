package io.flotilla.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;

/** Clients name their backups and restores by any text. The services get a UUID of that text. */
public final class BackupIds {
  private BackupIds() {}

  public static UUID of(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
  }

  /** From the query parameter {@code backup}. */
  public static UUID required(QueryParameters query) {
    return of(query.string("backup")
        .orElseThrow(() -> Problem.badRequest("query parameter backup: must be given").refused()));
  }
}
