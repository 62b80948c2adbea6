package io.flotilla.zookeeper.wire;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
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
      bytes.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(count).array());
    }

    public Writer writeText(String text) {
      byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
      writeCount(encoded.length);
      bytes.writeBytes(encoded);
      return this;
    }

    public int sizeBytes() {
      return bytes.size();
    }

    /** Returns what was written, and begins again. */
    public byte[] take() {
      byte[] written = bytes.toByteArray();
      bytes.reset();
      return written;
    }
  }

  /** The size of a text on the wire, with its length. */
  public static int sizeOf(String text) {
    return Integer.BYTES + text.getBytes(StandardCharsets.UTF_8).length;
  }
}
