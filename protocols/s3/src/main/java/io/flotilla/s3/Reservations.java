package io.flotilla.s3;

import io.flotilla.files.chunk.Blocks;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.FileSettings;
import io.flotilla.port.budget.BlockingShare;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.port.budget.Share;
import io.flotilla.port.budget.User;
import io.flotilla.s3.transport.ClientWaits;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.traffic.Refusal.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * What one request holds of the {@link S3Budgets}, until its response is written. Each method waits for room, and refuses the
 * request if none comes. Only the request's thread uses it.
 */
final class Reservations implements ClientWaits, AutoCloseable {
  /** The tree of a document and the answer to it take several times its size. */
  private static final int HEAP_PER_XML_BYTE = 8;
  private static final int READ_BYTES = 8 * 1024;
  private static final String BUFFER_SIZE = FileSettings.BLOCK + ".buffer-size";

  private final S3Budgets budgets;
  private final Runnable disconnect;
  private final List<Share> shares = new ArrayList<>();
  private User user = User.STRANGER;

  /** {@code disconnect} closes the connection of a client that has stalled. */
  Reservations(S3Budgets budgets, Runnable disconnect) {
    this.budgets = budgets;
    this.disconnect = disconnect;
  }

  void logIn(String name) {
    user = User.admitted(name);
  }

  /** Reads a document, and then reserves the memory to process it. */
  byte[] receive(InputStream body, long length) throws IOException {
    BlockingShare arrived = newShare(budgets.arriving());
    ByteArrayOutputStream document = new ByteArrayOutputStream();
    byte[] piece = new byte[READ_BYTES];
    for (int count = body.read(piece); count >= 0; count = body.read(piece)) {
      long bytes = (long) document.size() + count;
      throwUnless(arrived.growTo(bytes, Math.max(bytes, length)), budgets.arriving(), "XML bodies");
      document.write(piece, 0, count);
    }
    reserveDocument(HEAP_PER_XML_BYTE * length);
    return document.toByteArray();
  }

  void reserveDocument(long heapBytes) {
    reserve(budgets.documents(), heapBytes, "listings and XML bodies");
  }

  void reserveDownload(long objectBytes) {
    reserve(budgets.buffers(), bufferBytesFor(objectBytes), "transfers");
  }

  void reserveUpload(long objectBytes) {
    reserveWrite(objectBytes, 1);
  }

  void reserveCopy(long objectBytes) {
    reserve(budgets.copies(), 1, "copies of parts");
    reserveWrite(objectBytes, 2);
  }

  private void reserveWrite(long objectBytes, int buffers) {
    if (objectBytes > Blocks.GROUP_BYTES) {
      reserve(budgets.longUploads(), 1, "large uploads");
    }
    reserve(budgets.buffers(), buffers * bufferBytesFor(objectBytes), "transfers");
  }

  private static long bufferBytesFor(long objectBytes) {
    return objectBytes > Piece.BLOCK_BYTES ? Blocks.GROUP_BYTES : objectBytes;
  }

  private void reserve(FairBudget budget, long amount, String what) {
    throwUnless(newShare(budget).growTo(amount, amount), budget, what);
  }

  private BlockingShare newShare(FairBudget budget) {
    shares.add(budget.newAccount(user).newShare(disconnect));
    return new BlockingShare(shares.getLast(), budgets.maxWait());
  }

  private void throwUnless(boolean hasRoom, FairBudget budget, String what) {
    if (!hasRoom) {
      boolean dependsOnBuffers = budget.equals(budgets.buffers()) || budget.equals(budgets.copies());
      throw S3Error.SLOW_DOWN.because("overloaded: too many " + what + " in progress")
          .as(Kind.LIMIT).decidedBy(dependsOnBuffers ? BUFFER_SIZE : "");
    }
  }

  @Override
  public void onWait() {
    for (Share share : shares) {
      share.setAwaitsClient(true);
    }
  }

  @Override
  public void onMoved(long bytes) {
    for (Share share : shares) {
      share.setAwaitsClient(false);
      share.onMoved(bytes);
    }
  }

  @Override
  public void close() {
    shares.forEach(Share::close);
    shares.clear();
  }
}
