package io.flotilla.kv.backup;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.kv.BackupCommand;
import io.flotilla.kv.BackupQuery;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** A backup after its cut. It reads the keys of that moment from the groups' views. One page may be read at a time. */
public final class Backup {
  /** The groups drop their views after this time without a page. */
  private static final Duration IDLE_LIMIT = Duration.ofMinutes(1);
  private static final Duration RENEWAL = Duration.ofSeconds(10);

  private final BackupClient client;
  private final ClientTime time;
  private final UUID id;
  private final States held;
  private final Deque<States.Served> unread;
  /** Where the next page of the first unread range begins; empty at its start. */
  private Optional<Key> next = Optional.empty();
  private long renewedNanos;

  Backup(BackupClient client, ClientTime time, UUID id, States held) {
    this.client = client;
    this.time = time;
    this.id = id;
    this.held = held;
    unread = new ArrayDeque<>(held.ranges());
  }

  /** The highest revision of any group. */
  public long revision() {
    return held.highestRevision();
  }

  /** Cuts the groups, or lets them keep their views for longer. */
  CompletionStage<Answer<States>> keepViews() {
    renewedNanos = time.nanos();
    return client.tell(held.groups(), group -> new BackupCommand.Cut(id, held.holdOf(group).index(), IDLE_LIMIT.toMillis()),
        BackupClient.LIMIT);
  }

  /** Lets the groups keep their views while the reader is busy with other data. Each page does that too. */
  public void maybeRenew() {
    if (time.nanos() - renewedNanos > RENEWAL.toNanos()) {
      Background.watch("The renewal of a backup", keepViews());
    }
  }

  /** The next keys, in order. The list is empty after the last one. */
  public CompletionStage<Answer<List<SavedKey>>> nextPage() {
    if (unread.isEmpty()) {
      return new Answer.Done<List<SavedKey>>(List.of()).now();
    }
    maybeRenew();
    States.Served part = unread.getFirst();
    Key from = next.orElseGet(() -> Key.atLeast(part.range().start().getBytes(StandardCharsets.UTF_8)));
    return Answer.after(client.read(part.group(), new BackupQuery.ReadCut(id, part.range(), from)), page -> switch (page) {
      case BackupQuery.Keys keys -> onKeys(keys);
      case BackupQuery.NoView(var reason) -> new Answer.Unavailable<List<SavedKey>>(
          "the group %s lacks the keys of the backup's moment: %s".formatted(part.group(), reason)).now();
    });
  }

  private CompletionStage<Answer<List<SavedKey>>> onKeys(BackupQuery.Keys page) {
    next = page.next();
    if (next.isEmpty()) {
      unread.removeFirst();
    }
    return page.keys().isEmpty() ? nextPage() : new Answer.Done<>(page.keys()).now();
  }

  /** Drops the views, so that another backup can begin. May be called more than once, and from any thread. */
  public CompletionStage<?> end() {
    return client.tell(held.groups(), new BackupCommand.EndBackup(id), BackupClient.LIMIT);
  }
}
