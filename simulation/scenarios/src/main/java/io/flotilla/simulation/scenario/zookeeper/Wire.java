package io.flotilla.simulation.scenario.zookeeper;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.MultiHeader;

/** The numbers of the protocol, and its records as bytes. */
final class Wire {
  static final int OK = 0;
  static final int NOT_ATTEMPTED = -2;
  static final int NO_NODE = -101;
  static final int BAD_VERSION = -103;
  static final int NO_CHILDREN_FOR_EPHEMERALS = -108;
  static final int NODE_EXISTS = -110;
  static final int NOT_EMPTY = -111;
  static final int NO_WATCHER = -121;
  static final int FULL = -125;

  static final int EVENT_XID = -1;
  static final int PING_XID = -2;
  static final int SET_WATCHES_XID = -8;
  static final int PING = 11;
  /** The create that answers with a {@code Stat}. */
  static final int CREATE = 15;
  static final int ANY_VERSION = -1;
  static final Record END_OF_MULTI = new MultiHeader(-1, true, -1);

  private Wire() {}

  static byte[] write(List<? extends Record> records) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    BinaryOutputArchive archive = BinaryOutputArchive.getArchive(bytes);
    try {
      for (Record record : records) {
        record.serialize(archive, "");
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  static <R extends Record> R read(InputStream frame, R empty) {
    try {
      empty.deserialize(BinaryInputArchive.getArchive(frame), "");
      return empty;
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }
}
