package io.flotilla.http.backup;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.PartRecord;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.etcd.gateway.EtcdBackup;
import io.flotilla.etcd.store.Saved;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.http.Pieces;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.backup.Answer;
import io.flotilla.kv.backup.Backup;
import io.flotilla.zookeeper.transfer.TreeBackup;
import io.flotilla.zookeeper.tree.SavedZnode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file of one backup. It reads at most one page ahead of the client. */
final class BackupStream implements Pieces {
  private static final Logger LOG = LoggerFactory.getLogger(BackupStream.class);

  private final Backup backup;
  private final Executor blocking;
  private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
  private final BackupWriter writer;
  private final Optional<Tree> tree;
  private final Optional<EtcdBackup> etcd;
  private final PartSequence parts;
  private volatile Part next;
  private Optional<CompletionStage<Answer<List<SavedKey>>>> keysAhead = Optional.empty();
  private long keys;
  private boolean isEnded;

  /** ZooKeeper's tree, whose first page has been read. */
  record Tree(TreeBackup backup, TreeBackup.Page first) {}

  /** What the file needs next. */
  private enum Part { FIRST_ZNODES, ZNODES, ETCD, RECORDS, KEYS, NOTHING }

  BackupStream(Backup backup, Optional<Tree> tree, Optional<EtcdBackup> etcd, PartSequence parts, BackupHeader header,
      AccessList names, Executor blocking) {
    this.backup = backup;
    this.tree = tree;
    this.etcd = etcd;
    this.parts = parts;
    this.blocking = blocking;
    this.next = tree.isPresent() ? Part.FIRST_ZNODES : afterTree();
    try {
      writer = new BackupWriter(unsent, header, names);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory", e);
    }
  }

  /** After a failure the stream fails, so that the client sees a broken connection, and not the end of a file. */
  @Override
  public CompletionStage<Optional<byte[]>> next() {
    return switch (next) {
      case FIRST_ZNODES -> CompletableFuture.supplyAsync(() -> onZnodes(tree.orElseThrow().first()), blocking);
      case ZNODES       -> tree.orElseThrow().backup().nextPage().thenApplyAsync(this::onZnodes, blocking);
      case ETCD         -> etcd.orElseThrow().nextPage().handleAsync(this::onEtcd, blocking);
      case RECORDS      -> parts.nextPage().handleAsync(this::onRecords, blocking);
      case KEYS         -> nextKeys().thenApplyAsync(this::onPage, blocking);
      case NOTHING      -> afterLastPage();
    };
  }

  /** A group reads the following page while this one is written. */
  private CompletionStage<Answer<List<SavedKey>>> nextKeys() {
    CompletionStage<Answer<List<SavedKey>>> page = keysAhead.orElseGet(backup::nextPage);
    keysAhead = Optional.of(Answer.after(page, _ -> backup.nextPage()));
    return page;
  }

  private synchronized Optional<byte[]> onZnodes(TreeBackup.Step step) {
    try {
      return isEnded ? Optional.empty() : Optional.of(switch (step) {
        case TreeBackup.Page page -> writeZnodes(page.znodes());
        case TreeBackup.Refused(var reason) -> throw new IOException(reason);
        case TreeBackup.Failed(var reason) -> throw new IOException(reason);
      });
    } catch (IOException failure) {
      throw new FailedException("The backup has failed in ZooKeeper's tree: " + failure.getMessage());
    }
  }

  private byte[] writeZnodes(List<SavedZnode> page) throws IOException {
    backup.maybeRenew();
    etcd.ifPresent(EtcdBackup::maybeRenew);
    for (SavedZnode znode : page) {
      writer.write(znode);
    }
    if (page.isEmpty()) {
      releaseTree();
    }
    next = page.isEmpty() ? afterTree() : Part.ZNODES;
    return takeUnsent();
  }

  private Part afterTree() {
    return etcd.isPresent() ? Part.ETCD : Part.RECORDS;
  }

  private synchronized Optional<byte[]> onEtcd(List<? extends Saved> page, Throwable failure) {
    if (failure != null) {
      throw new FailedException("The backup has failed in etcd's keys: "
          + EtcdError.in(failure).map(EtcdError::message).orElseGet(failure::toString));
    }
    if (isEnded) {
      return Optional.empty();
    }
    backup.maybeRenew();
    try {
      for (Saved saved : page) {
        writer.write(saved);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory", e);
    }
    if (page.isEmpty()) {
      releaseEtcd();
    }
    next = page.isEmpty() ? Part.RECORDS : Part.ETCD;
    return Optional.of(takeUnsent());
  }

  private synchronized Optional<byte[]> onRecords(List<PartRecord> page, Throwable failure) {
    if (failure != null) {
      throw new FailedException("The backup has failed in a part: "
          + PartRefusal.in(failure).map(PartRefusal::getMessage).orElseGet(failure::toString));
    }
    if (isEnded) {
      return Optional.empty();
    }
    backup.maybeRenew();
    try {
      for (PartRecord record : page) {
        writer.write(record);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory", e);
    }
    next = page.isEmpty() ? Part.KEYS : Part.RECORDS;
    return Optional.of(takeUnsent());
  }

  private void releaseTree() {
    tree.ifPresent(read -> Background.watch("The end of a backup of the tree", read.backup().end()));
  }

  private void releaseEtcd() {
    etcd.ifPresent(read -> Background.watch("The end of a backup of etcd's keys", read.end()));
  }

  /** The response ends only when the groups are free. Otherwise a backup that follows at once would be refused. */
  private CompletionStage<Optional<byte[]>> afterLastPage() {
    return backup.end().thenApply(_ -> Optional.empty());
  }

  private synchronized Optional<byte[]> onPage(Answer<List<SavedKey>> page) {
    try {
      return isEnded ? Optional.empty() : Optional.of(switch (page) {
        case Answer.Done<List<SavedKey>>(var saved) -> write(saved);
        case Answer.Conflict<List<SavedKey>>(var detail) -> throw new IOException(detail);
        case Answer.Unavailable<List<SavedKey>>(var detail, _) -> throw new IOException(detail);
      });
    } catch (IOException failure) {
      throw new FailedException("The backup has failed after %d keys: %s".formatted(keys, failure.getMessage()));
    }
  }

  private byte[] write(List<SavedKey> page) throws IOException {
    for (SavedKey saved : page) {
      writer.write(saved);
    }
    keys += page.size();
    if (page.isEmpty()) {
      writer.finish();
      LOG.info("A backup of {} keys is complete", keys);
    }
    next = page.isEmpty() ? Part.NOTHING : Part.KEYS;
    return takeUnsent();
  }

  private byte[] takeUnsent() {
    byte[] bytes = unsent.toByteArray();
    unsent.reset();
    return bytes;
  }

  /** On another thread, because a page may be being compressed. */
  @Override
  public void close() {
    Background.watch("The end of a backup", CompletableFuture.runAsync(this::end, blocking));
  }

  private synchronized void end() {
    isEnded = true;
    writer.close();
    releaseTree();
    releaseEtcd();
    parts.close();
    Background.watch("The end of a backup", backup.end());
  }

  /** The server logs it. It has no stack trace, because it is not a bug. */
  private static final class FailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FailedException(String message) {
      super(message, null, false, false);
    }
  }
}
