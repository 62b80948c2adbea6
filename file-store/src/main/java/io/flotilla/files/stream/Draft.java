package io.flotilla.files.stream;

import io.flotilla.files.chunk.Blocks;
import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.namespace.Content;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;

/**
 * The bytes of a new object or part. No reader sees them until a call of the store names them. Close the draft after that call, or
 * to abandon it. Methods throw a {@link StoreException} if the bytes cannot be stored. One thread uses it.
 */
public final class Draft extends OutputStream {
  private static final byte[] NO_BUFFER = {};

  private final Streams streams;
  private final long maxBytes;
  private final MessageDigest digest = newMd5();
  private final BlockGroupWriter writer;
  private byte[] buffer = NO_BUFFER;
  private int filled;
  private long sizeBytes;
  private Optional<byte[]> md5 = Optional.empty();
  private boolean isClosed;

  Draft(Streams streams, long maxBytes) {
    this.streams = streams;
    this.maxBytes = maxBytes;
    this.writer = new BlockGroupWriter(streams, maxBytes > Blocks.GROUP_BYTES);
  }

  public static MessageDigest newMd5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has MD5", e);
    }
  }

  /** Reads the stream to its end, directly into the buffers. */
  public void readFrom(InputStream in) throws IOException {
    while (sizeBytes < maxBytes) {
      int room = makeRoom();
      int count = in.read(buffer, Blocks.positionOf(filled), room);
      if (count < 0) {
        return;
      }
      advance(count);
    }
    if (in.read() >= 0) {
      throw tooLarge();
    }
  }

  @Override
  public void write(int oneByte) {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    if (length > maxBytes - sizeBytes) {
      throw tooLarge();
    }
    for (int done = 0; done < length; ) {
      int count = Math.min(makeRoom(), length - done);
      System.arraycopy(bytes, offset + done, buffer, Blocks.positionOf(filled), count);
      advance(count);
      done += count;
    }
  }

  private StoreException tooLarge() {
    return Refusal.TOO_LARGE.because("the body has more than %d bytes", maxBytes);
  }

  /** Returns how many bytes the buffer takes in one stretch. */
  private int makeRoom() {
    if (isClosed || md5.isPresent()) {
      throw new IllegalStateException("the draft takes no more bytes");
    }
    if (filled == Blocks.GROUP_BYTES) {
      sendBuffer();
      buffer = writer.nextBuffer();
    } else if (buffer.length == 0) {
      buffer = streams.buffers.take(maxBytes);
    }
    return (int) Math.min(Blocks.restOfBlock(filled), maxBytes - sizeBytes);
  }

  private void advance(int count) {
    digest.update(buffer, Blocks.positionOf(filled), count);
    filled += count;
    sizeBytes += count;
  }

  private void sendBuffer() {
    writer.write(buffer, filled);
    buffer = NO_BUFFER;
    filled = 0;
  }

  public long sizeBytes() {
    return sizeBytes;
  }

  /** Ends the draft's bytes. */
  public byte[] md5() {
    md5 = md5.or(() -> Optional.of(digest.digest()));
    return md5.orElseThrow().clone();
  }

  /** Waits until all members have synced all bytes, and then runs the command that names them. */
  public <R> R name(Optional<Checksum> checksum, Function<Content, R> command) {
    if (filled > 0) {
      sendBuffer();
    }
    Content content = new Content(writer.finish(), HexFormat.of().formatHex(md5()), checksum);
    try {
      return command.apply(content);
    } catch (StoreException failure) {
      if (failure.refusal() == Refusal.CHUNK_SEALED) {
        content.pieces().forEach(piece -> streams.pool.leave(piece.chunk()));
      }
      throw failure;
    }
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      writer.close();
      streams.buffers.giveBack(buffer);
    }
  }
}
