package io.flotilla.files.namespace;

import io.flotilla.codec.Since;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The backups in progress. While one has its pin, no piece ends, so its command can copy the bytes of its moment at any
 * pace. The pins are replicated state. The views are not: a replica that starts from a snapshot has none.
 */
final class BackupPins {
  private static final int MAX_PINS = 4;
  private static final int PIN_BYTES = 100;

  /** {@code index} is that of the entry that began the backup. */
  @Since(3)
  record BackupPin(long index, long endMillis) {}

  final Rows<BackupPin> rows = new Rows<>(_ -> PIN_BYTES, BackupPin::endMillis);

  /** By the indexes of their pins. */
  private final Map<Long, BackupView> views = new HashMap<>();

  boolean holdPieces() {
    return rows.count() > 0;
  }

  NamespaceReply begin(NamespaceCommand.BeginBackup begin, Moment now, Supplier<BackupView> view) {
    end(begin.id());
    if (rows.count() >= MAX_PINS) {
      throw Refusal.UNAVAILABLE.because("%s backups of the files are in progress, which is the maximum", MAX_PINS);
    }
    rows.put(keyOf(begin.id()), new BackupPin(now.index(), endOf(begin.lifetime(), now)));
    views.put(now.index(), view.get());
    return new NamespaceReply.BackupBegun(now.index());
  }

  /** A pin that has ended stays ended, because some of its pieces may be gone. */
  NamespaceReply renew(NamespaceCommand.RenewBackup renew, Moment now) {
    BackupPin pin = rows.get(keyOf(renew.id())).orElseThrow(() -> Refusal.NO_SUCH_PIN.because("the backup has no pin"));
    rows.put(keyOf(renew.id()), new BackupPin(pin.index, endOf(renew.lifetime(), now)));
    return new NamespaceReply.Done();
  }

  NamespaceReply end(UUID id) {
    rows.remove(keyOf(id)).ifPresent(pin -> dropView(pin.index));
    return new NamespaceReply.Done();
  }

  NamespaceReply dropView(long index) {
    Optional.ofNullable(views.remove(index)).ifPresent(BackupView::close);
    return new NamespaceReply.Done();
  }

  void expire(Moment now) {
    rows.due(now.timeMillis()).forEach(row -> end(UUID.fromString(KeyBytes.text(row.key()))));
  }

  NamespaceReply read(NamespaceQuery.ReadBackup query) {
    return Optional.ofNullable(views.get(query.index()))
        .orElseThrow(() -> Refusal.NO_SUCH_PIN.because("the namespace's leader does not have the backup's moment"))
        .read(query.place());
  }

  void closeViews() {
    List.copyOf(views.keySet()).forEach(this::dropView);
  }

  private static long endOf(Duration lifetime, Moment now) {
    return now.withHold(lifetime.toMillis()).heldUntilMillis();
  }

  private static byte[] keyOf(UUID id) {
    return KeyBytes.of(id.toString());
  }
}
