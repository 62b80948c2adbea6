package io.flotilla.zookeeper.wire;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;

/** Reads and writes ZooKeeper's records. */
public final class Jute {
  private Jute() {}

  /** Reads records from the bytes of one frame. */
  static final class Reader {
    private final BinaryInputArchive archive;

    Reader(byte[] content) {
      // Jute allocates what a field claims. No field can be longer than its frame.
      archive = new BinaryInputArchive(new DataInputStream(new ByteArrayInputStream(content)), content.length, 0);
    }

    <R extends Record> R read(R empty) throws IOException {
      empty.deserialize(archive, "");
      return empty;
    }
  }

  /** Writes records one after the other. */
  public static final class Writer {
    private final Buffer bytes = new Buffer();
    private final BinaryOutputArchive archive = BinaryOutputArchive.getArchive(bytes);

    public Writer write(Record record) {
      try {
        record.serialize(archive, "");
        return this;
      } catch (IOException impossible) {
        throw new UncheckedIOException(impossible);
      }
    }

    /** Begins a list with so many items, or a text with so many bytes. */
    public void writeCount(int count) {
      bytes.withRoomFor(Integer.BYTES).putInt(count);
    }

    /** The text is the rest of these bytes, in UTF-8. */
    public Writer writeText(byte[] encoded, int start) {
      writeCount(encoded.length - start);
      bytes.write(encoded, start, encoded.length - start);
      return this;
    }

    /** Adds what {@link #copyFrom} has returned. */
    public void writeEncoded(byte[] encoded) {
      bytes.write(encoded, 0, encoded.length);
    }

    public byte[] copyFrom(int start) {
      return Arrays.copyOfRange(bytes.content.array(), start, sizeBytes());
    }

    public int sizeBytes() {
      return bytes.content.position();
    }

    /** Returns what was written, and begins again. */
    public byte[] take() {
      byte[] written = copyFrom(0);
      bytes.content.clear();
      return written;
    }
  }

  /** The locks of a {@code ByteArrayOutputStream} would take most of the time of a long list. */
  private static final class Buffer extends OutputStream {
    ByteBuffer content = ByteBuffer.allocate(128);

    @Override
    public void write(int value) {
      withRoomFor(1).put((byte) value);
    }

    @Override
    public void write(byte[] source, int start, int length) {
      withRoomFor(length).put(source, start, length);
    }

    ByteBuffer withRoomFor(int bytes) {
      if (content.remaining() < bytes) {
        content = ByteBuffer.allocate(Math.max(2 * content.capacity(), content.position() + bytes)).put(content.flip());
      }
      return content;
    }
  }

  /** The size of a text on the wire, with its length. */
  public static int sizeOf(String text) {
    return Integer.BYTES + text.getBytes(StandardCharsets.UTF_8).length;
  }
}
