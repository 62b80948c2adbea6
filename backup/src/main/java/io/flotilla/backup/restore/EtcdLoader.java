package io.flotilla.backup.restore;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.calls.EtcdCalls;
import io.flotilla.backup.order.PartLoader;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.work.CommandContext;
import java.io.IOException;
import java.util.Optional;

/** Stages all of etcd's leases and keys, and then opens their store. An unfinished store is loaded again from its start. */
final class EtcdLoader implements PartLoader {
  private final EtcdCalls store;
  private final VerifiedBackup backup;
  private final boolean isPartOfMore;
  private final CommandContext context;
  /** Empty if an earlier command has restored the keys. */
  private Optional<EtcdCalls.ImportState> unused = Optional.empty();
  private Optional<EtcdUpload> upload = Optional.empty();

  EtcdLoader(EtcdCalls store, VerifiedBackup backup, boolean isPartOfMore, CommandContext context) {
    this.store = store;
    this.backup = backup;
    this.isPartOfMore = isPartOfMore;
    this.context = context;
  }

  @Override
  public void check() throws IOException {
    String orLeaveOut = isPartOfMore ? ", or leave out etcd's keys with --without-etcd" : "";
    EtcdCalls.ImportState state = store.state(orLeaveOut);
    if (!isPartOfMore || !state.hasImported(source()) || !state.isInUse()) {
      state.requireUnused("stop them and delete those, " + (isPartOfMore ? "" : "or ") + "restore into a new cluster" + orLeaveOut);
      unused = Optional.of(state);
    }
  }

  private String source() {
    return "backup " + backup.summary().sha256();
  }

  @Override
  public void stage() throws IOException {
    if (unused.isEmpty()) {
      return;
    }
    BackupSummary summary = backup.summary();
    try (BackupReader reader = backup.source().read()) {
      upload = Optional.of(new EtcdUpload(store, store.begin(unused.get(), source()), context));
      upload.get().send(reader::nextOfEtcd, summary.etcd().keys());
      if (!upload.get().tally().equals(summary.etcd()) || !reader.summary().sha256().equals(summary.sha256())) {
        throw new BadFileException("it has changed since it was verified");
      }
    }
  }

  /** A jump alone would give the same revisions again if one backup is restored twice. */
  @Override
  public void load() throws IOException {
    if (unused.isEmpty()) {
      context.say("etcd's keys have already been restored from this backup, and stay as they are.");
    } else {
      long jumped = backup.header().etcdRevision().orElseThrow() + EtcdUpload.REVISION_JUMP;
      upload.orElseThrow().finish(Math.max(jumped, ShardAdmin.unusedRevision(context.now())));
    }
  }

  @Override
  public void giveUp() {
    upload.ifPresent(Upload::close);
  }
}
