package io.flotilla.backup.order;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.node.PartRefusal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the pages of the parts into the bytes of a backup's file. It reads only as fast as its caller takes them. */
public final class Saving {
  private static final Logger LOG = LoggerFactory.getLogger(Saving.class);

  private final Deque<PartSaver> unread;
  private final Executor blocking;
  private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
  private final BackupWriter writer;
  private final List<CompletionStage<?>> ends = new ArrayList<>();
  private boolean isClosed;

  private Saving(List<PartSaver> inFile, BackupHeader header, Executor blocking) {
    this.unread = new ArrayDeque<>(inFile);
    this.blocking = blocking;
    try {
      writer = new BackupWriter(unsent, header);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory", e);
    }
  }

  /**
   * Begins the parts one after another. If one refuses, the others are ended, and the result fails with its refusal.
   * Otherwise the caller must {@link #close} the result.
   *
   * @param byMoment the parts in the order of their moments
   * @param inFile the same parts in the order of their lines
   * @param header is called once all moments are fixed, and may block
   * @param blocking makes the header, and compresses the pages
   */
  public static CompletionStage<Saving> begin(List<PartSaver> byMoment, List<PartSaver> inFile,
      Supplier<BackupHeader> header, Executor blocking) {
    return beginFrom(0, byMoment).thenApplyAsync(_ -> {
      BackupHeader described = header.get();
      for (PartSaver part : inFile) {
        described = part.describe(described);
      }
      return new Saving(inFile, described, blocking);
    }, blocking);
  }

  private static CompletionStage<Boolean> beginFrom(int number, List<PartSaver> parts) {
    if (number == parts.size()) {
      return completedFuture(true);
    }
    return parts.get(number).begin().handle((_, failure) -> Optional.ofNullable(failure)).thenCompose(failure -> {
      if (failure.isEmpty()) {
        return beginFrom(number + 1, parts);
      }
      return allOf(parts.subList(0, number + 1).stream().map(PartSaver::end)).thenCompose(_ -> failedFuture(failure.get()));
    });
  }

  /**
   * The next bytes, which may be none. The result is empty only when all parts have ended. Otherwise a backup that follows
   * at once would be refused. After a failure, the file stays cut off.
   */
  public synchronized CompletionStage<Optional<byte[]>> next() {
    if (unread.isEmpty() || isClosed) {
      return allOf(ends.stream()).thenApply(_ -> Optional.empty());
    }
    PartSaver part = unread.getFirst();
    return part.nextPage().handleAsync((page, failure) -> {
      if (failure != null) {
        throw failureIn(part, PartRefusal.in(failure).map(PartRefusal::getMessage).orElseGet(failure::toString));
      }
      return onPage(part, page);
    }, blocking);
  }

  private synchronized Optional<byte[]> onPage(PartSaver part, Optional<PartSaver.Page> page) {
    if (isClosed) {
      return Optional.empty();
    }
    try {
      unread.stream().skip(1).forEach(PartSaver::renew);
      if (page.isPresent()) {
        page.get().writeTo(writer);
      } else {
        endPart();
      }
    } catch (IOException unwritable) {
      throw failureIn(part, unwritable.getMessage());
    }
    byte[] bytes = unsent.toByteArray();
    unsent.reset();
    return Optional.of(bytes);
  }

  private void endPart() throws IOException {
    ends.add(unread.removeFirst().end());
    if (unread.isEmpty()) {
      writer.finish();
      LOG.info("A backup is complete");
    }
  }

  private static PartRefusal failureIn(PartSaver part, String reason) {
    return PartRefusal.temporary("The backup has failed in %s: %s".formatted(part.subject(), reason));
  }

  /** Ends the remaining parts. It does so on another thread, because a page may be being compressed. */
  public void close() {
    Background.watch("The end of a backup", CompletableFuture.supplyAsync(this::endAll, blocking).thenCompose(all -> all));
  }

  private synchronized CompletionStage<?> endAll() {
    isClosed = true;
    writer.close();
    return allOf(unread.stream().map(PartSaver::end));
  }

  private static CompletionStage<?> allOf(Stream<CompletionStage<?>> steps) {
    return CompletableFuture.allOf(steps.map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new));
  }
}
