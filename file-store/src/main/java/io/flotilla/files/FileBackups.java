package io.flotilla.files;

import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.FileNode;
import io.flotilla.files.stream.Draft;
import io.flotilla.files.stream.ObjectStream;
import io.flotilla.files.stream.Streams;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/**
 * The file store's side of backups and restores. Calls block and throw as those of the {@link ObjectStore} do.
 * Thread-safe.
 */
public final class FileBackups {
  /** A small piece waits mostly for its sync, which several can share. */
  private static final int WRITERS = 16;
  private static final Duration FOREVER = Duration.ofDays(1);

  /** The bytes of a piece of a backup. */
  public record PieceBytes(Piece former, ByteBuffer bytes) {}

  private final FileNode node;
  private final Streams streams;
  private final NamespaceCalls calls;

  FileBackups(FileNode node, Streams streams) {
    this.node = node;
    this.streams = streams;
    this.calls = new NamespaceCalls(node);
  }

  /** A pin ends after this time without a renewal. */
  public Duration pinLifetime() {
    return node.settings().holdTime().multipliedBy(2);
  }

  /** Fixes the moment, and sets the pin. Returns the number of the view. */
  public long begin(UUID id) {
    return calls.namespace().execute(new NamespaceCommand.BeginBackup(id, pinLifetime()), NamespaceReply.BackupBegun.class).index();
  }

  public NamespaceReply.SavedPage read(long view, NamespaceQuery.BackupPlace place) {
    return calls.ask(new NamespaceQuery.ReadBackup(view, place), NamespaceReply.SavedPage.class);
  }

  /** The pin stays. */
  public void dropView(long view) {
    var _ = calls.namespace().execute(new NamespaceCommand.DropBackupView(view), NamespaceReply.Done.class);
  }

  public void renew(UUID id) {
    var _ = calls.namespace().execute(new NamespaceCommand.RenewBackup(id, pinLifetime()), NamespaceReply.Done.class);
  }

  public void end(UUID id) {
    var _ = calls.namespace().execute(new NamespaceCommand.EndBackup(id), NamespaceReply.Done.class);
  }

  /** The bytes of these pieces or slices, one after another. Without a pin they may be gone, but they are never wrong. */
  public byte[] bytesOf(List<Piece> pieces) {
    var _ = calls.namespace();
    byte[] bytes = new byte[Math.toIntExact(Piece.lengthOf(pieces))];
    try (ObjectStream in = streams.readUnpinned(pieces)) {
      int filled = 0;
      while (filled < bytes.length) {
        filled += in.read(bytes, filled, bytes.length - filled);
      }
    }
    return bytes;
  }

  /** See {@link NamespaceCommand.LoadVersions}. */
  public NamespaceReply.LoadState load(NamespaceCommand.LoadVersions load) {
    return calls.namespace().execute(load, NamespaceReply.LoadState.class);
  }

  /** See {@link NamespaceCommand.RaiseIndex}. */
  NamespaceReply.Done raiseIndex(long index) {
    return calls.namespace().execute(new NamespaceCommand.RaiseIndex(index), NamespaceReply.Done.class);
  }

  /** Stores pieces that a load has reported as missing. */
  public void store(UUID backup, List<PieceBytes> pieces) {
    Queue<PieceBytes> left = new ConcurrentLinkedQueue<>(pieces);
    CompletableFuture<?> all = CompletableFuture.allOf(IntStream.range(0, Math.min(WRITERS, pieces.size()))
        .mapToObj(_ -> CompletableFuture.runAsync(() -> storeEach(backup, left),
            work -> node.threads().start("restore", work)))
        .toArray(CompletableFuture<?>[]::new));
    var _ = node.threads().await(all, FOREVER);
    if (all.isCompletedExceptionally() && all.exceptionNow() instanceof RuntimeException failure) {
      throw failure;
    }
  }

  private void storeEach(UUID backup, Queue<PieceBytes> left) {
    for (PieceBytes next = left.poll(); next != null; next = left.poll()) {
      Piece former = next.former;
      try (Draft draft = streams.write(former.length())) {
        ByteBuffer bytes = next.bytes;
        int offset = bytes.arrayOffset() + bytes.position();
        draft.write(bytes.array(), offset, former.length());
        var _ = draft.name(Optional.empty(), content ->
            calls.namespace().execute(new NamespaceCommand.LoadPiece(backup, former, content.pieces()), NamespaceReply.Done.class));
      } catch (RuntimeException failure) {
        left.clear();
        throw failure;
      }
    }
  }
}
