package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.etcd.snapshot.SnapshotWriter;
import io.flotilla.etcd.store.Change;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.store.Position;
import io.flotilla.etcd.store.Saved;
import io.flotilla.etcd.wire.ClusterMessages.SnapshotResponse;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.os.PrivateFolders;
import io.flotilla.traffic.Refusal;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One snapshot on its way to a client. It first copies the keys of one revision to the node's disk, so a slow client holds
 * back no compaction, and a failure comes before the first byte. The disk is used on other threads, one step at a time.
 */
final class SnapshotTransfer {
  private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);
  /** Otherwise a stalled client would keep all others from their snapshots. */
  private static final Duration PIECE_LIMIT = Duration.ofMinutes(1);
  private static final EtcdError STALLED = EtcdError.ofFlotilla(Code.UNAVAILABLE, "the client has stopped reading its snapshot");
  private static final EtcdError DISK_FULL = EtcdError.refusal(Code.RESOURCE_EXHAUSTED, Refusal.Kind.LIMIT,
      "this node's disk has become too full for a snapshot; use another node");

  private interface DiskStep<T> {
    T run() throws IOException;
  }

  private interface DiskWork {
    void run() throws IOException;
  }

  private final GatewayContext context;
  private final Call call;
  private final Path folder;
  private final Executor disk;
  private OptionalLong sendingSinceNanos = OptionalLong.empty();

  SnapshotTransfer(GatewayContext context, Call call, Path folder) {
    this.folder = folder;
    this.context = context;
    this.call = call;
    disk = context.node.system().dispatchers().lookup(DispatcherSelector.blocking());
  }

  /** The result completes once the call has ended. */
  CompletionStage<Void> run() {
    return context.pages.state(GroupRequest.Kind.STALE_QUERY).thenAccept(this::throwUnlessRoom)
        .thenCompose(_ -> attempt())
        .handle((_, failure) -> {
          if (failure == null) {
            call.succeed();
          } else {
            call.fail(context.self.errorOf(failure));
          }
          return null;
        });
  }

  /** A compaction can pass the deletions of the revision before they are read. No byte has been sent by then. */
  private CompletionStage<Void> attempt() {
    call.requireOpen();
    return context.self.adopt(beginBackup()).thenCompose(begun -> save(begun.orElseThrow(EtcdGroup.CLOSED::exception)))
        .exceptionallyCompose(failure -> EtcdError.in(failure).equals(Optional.of(EtcdError.COMPACTED)) ? attempt() : failedFuture(failure));
  }

  void onTick(long nowNanos) {
    if (sendingSinceNanos.isPresent() && nowNanos - sendingSinceNanos.getAsLong() > PIECE_LIMIT.toNanos()) {
      call.fail(STALLED);
    }
  }

  private void throwUnlessRoom(State state) {
    long neededBytes = SnapshotWriter.spoolBytes(state.usage(), state.leases());
    long roomBytes = context.node.roomBytes();
    if (neededBytes > roomBytes) {
      throw EtcdError.refusal(Code.RESOURCE_EXHAUSTED, Refusal.Kind.LIMIT,
          "a snapshot needs %d MiB on this node's disk, which has room for %d MiB"
          .formatted(Math.ceilDiv(neededBytes, 1 << 20), roomBytes >> 20)).exception();
    }
  }

  /** As in etcd, the last node can still be saved. */
  private CompletionStage<Optional<EtcdBackup>> beginBackup() {
    return context.leadership.isLost() ? EtcdBackup.beginWithoutLeader(context.group)
        : EtcdBackup.begin(context.group, context.random.nextLong(), context.self::nanos);
  }

  private CompletionStage<Void> save(EtcdBackup backup) {
    CompletionStage<SnapshotWriter> opened = onDisk(() -> new SnapshotWriter(PrivateFolders.create(folder), backup.revision()));
    CompletionStage<Void> sent = opened
        .thenCompose(writer -> copyDeletions(backup, writer, Position.startOf(backup.revision()))
            .thenCompose(_ -> copy(backup, writer, backup.nextPage())).thenApply(_ -> writer))
        .whenComplete((_, _) -> backup.end())
        .thenCompose(writer -> runOnDisk(writer::end).thenCompose(_ -> send(writer, backup.revision(), onDisk(writer::nextPiece))));
    return sent.whenComplete((_, _) -> context.self.ignoreErrors(opened.thenCompose(writer -> runOnDisk(writer::close))));
  }

  private CompletionStage<Void> copyDeletions(EtcdBackup backup, SnapshotWriter writer, Position from) {
    return context.self.adopt(backup.lastDeletions(from)).thenCompose(page -> runOnDisk(() -> {
      for (Change change : page.changes()) {
        writer.addDeletion(change.entry().key());
      }
    }).thenCompose(_ -> page.completeRevision() >= backup.revision() ? completedFuture(null) : copyDeletions(backup, writer, page.next())));
  }

  /** The group reads the next page while the disk takes this one. */
  private CompletionStage<Void> copy(EtcdBackup backup, SnapshotWriter writer, CompletionStage<List<? extends Saved>> page) {
    return repeat(page, items -> {
      DISK_FULL.unless(context.node.hasRoom());
      if (items.isEmpty()) {
        return completedFuture(Optional.empty());
      }
      CompletionStage<List<? extends Saved>> next = backup.nextPage();
      return runOnDisk(() -> {
        for (Saved item : items) {
          writer.add(item);
        }
      }).thenApply(_ -> Optional.of(next));
    });
  }

  /** The disk reads the next piece while the client takes this one. */
  private CompletionStage<Void> send(SnapshotWriter writer, long revision, CompletionStage<SnapshotWriter.Piece> first) {
    return repeat(first, piece -> {
      Optional<CompletionStage<SnapshotWriter.Piece>> next = piece.isLast() ? Optional.empty() : Optional.of(onDisk(writer::nextPiece));
      sendingSinceNanos = OptionalLong.of(context.self.nanos());
      return call.send(Body.of(new SnapshotResponse(context.header(revision), piece.remainingBytes(), piece.bytes()))).thenApply(_ -> {
        sendingSinceNanos = OptionalLong.empty();
        return next;
      });
    });
  }

  /** Gives each result to the step, which names the next one. A chain of futures would grow with the data. */
  private <T> CompletionStage<Void> repeat(CompletionStage<T> first, Function<T, CompletionStage<Optional<CompletionStage<T>>>> step) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    call.onEnd(_ -> done.completeExceptionally(EtcdError.CANCELLED.exception()));
    continueWith(first, step, done);
    return done;
  }

  private <T> void continueWith(CompletionStage<T> result, Function<T, CompletionStage<Optional<CompletionStage<T>>>> step,
      CompletableFuture<Void> done) {
    var _ = context.self.adopt(result).thenCompose(value -> {
      call.requireOpen();
      return step.apply(value);
    }).whenComplete((next, failure) -> {
      if (failure != null) {
        done.completeExceptionally(failure);
      } else {
        next.ifPresentOrElse(more -> continueWith(more, step, done), () -> done.complete(null));
      }
    });
  }

  private CompletionStage<Void> runOnDisk(DiskWork work) {
    return onDisk(() -> {
      work.run();
      return null;
    });
  }

  private <T> CompletionStage<T> onDisk(DiskStep<T> step) {
    return context.self.adopt(supplyAsync(() -> {
      try {
        return step.run();
      } catch (ClosedChannelException _) {
        throw EtcdError.CANCELLED.exception();
      } catch (IOException failure) {
        LOG.warn("Cannot spool a snapshot of etcd's keys in {}: {}", folder, failure.toString());
        throw EtcdError.ofFlotilla(Code.RESOURCE_EXHAUSTED, "this node cannot write the snapshot to its disk; its log has the cause").exception();
      }
    }, disk));
  }
}
