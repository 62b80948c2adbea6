package io.flotilla.backup.save;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.order.PartSaver;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.etcd.gateway.EtcdBackup;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.store.Saved;
import io.flotilla.etcd.wire.EtcdError;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** etcd's leases and keys. */
final class EtcdSaver implements PartSaver {
  private static final String ADVICE = "; to save the rest, add --without-etcd, or without-etcd=true in a URL";

  private final EtcdGroup group;
  private final long id;
  private final LongSupplier nanos;
  private volatile Optional<EtcdBackup> begun = Optional.empty();

  /** The id must be random. */
  EtcdSaver(EtcdGroup group, long id, LongSupplier nanos) {
    this.group = group;
    this.id = id;
    this.nanos = nanos;
  }

  @Override
  public String subject() {
    return Parts.describe(Parts.ETCD);
  }

  @Override
  public CompletionStage<?> begin() {
    return EtcdBackup.begin(group, id, nanos).handle((backup, failure) -> {
      if (failure != null) {
        throw PartRefusal.temporary("the group %s has not responded in time%s".formatted(EtcdGroup.ID, ADVICE));
      }
      begun = backup;
      return backup.orElseThrow(() -> PartRefusal.lasting("an import of etcd's keys is in progress" + ADVICE));
    });
  }

  @Override
  public BackupHeader describe(BackupHeader header) {
    return header.withEtcd(begun.orElseThrow().revision());
  }

  @Override
  public CompletionStage<Optional<Page>> nextPage() {
    return begun.orElseThrow().nextPage().handle((items, failure) -> {
      if (failure != null) {
        throw PartRefusal.temporary(EtcdError.in(failure).map(EtcdError::message).orElseGet(failure::toString));
      }
      return Pages.of(List.<Saved>copyOf(items), BackupWriter::write);
    });
  }

  @Override
  public void renew() {
    var _ = begun.orElseThrow().maybeRenew();
  }

  /** No later backup needs this to be done, and the group may not answer. */
  @Override
  public CompletionStage<?> end() {
    begun.ifPresent(backup -> Background.watch("The end of a backup of etcd's keys", backup.end()));
    return completedFuture(null);
  }
}
