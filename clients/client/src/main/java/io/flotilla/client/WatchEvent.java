package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import java.util.List;
import java.util.Optional;

/** The changes of a topic in one revision, in the order of their keys. Immutable. */
public final class WatchEvent {
  private final long revision;
  private final List<Change> changes;
  private final String id;
  private final Optional<String> transaction;

  WatchEvent(JsonObject json) {
    this.revision = json.number("revision");
    this.changes = json.objects("changes").stream().map(Change::of).flatMap(Optional::stream).toList();
    this.id = json.string("id");
    this.transaction = json.optionalString("transaction");
  }

  /** The revision of the changes. Revisions of different groups cannot be compared. */
  public long revision() {
    return revision;
  }

  /** The last change of each key in this revision. */
  public List<Change> changes() {
    return changes;
  }

  /** A watch that starts after this id receives the next event first. */
  public String id() {
    return id;
  }

  /** A transaction over several groups causes one event in each. They all have this id. */
  public Optional<String> transaction() {
    return transaction;
  }

  @Override
  public String toString() {
    return "WatchEvent[revision " + revision + ", " + changes + "]";
  }
}
