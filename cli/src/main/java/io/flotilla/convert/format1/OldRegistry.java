package io.flotilla.convert.format1;

import io.flotilla.convert.image.ClusterImage;
import io.flotilla.raft.LogEntry;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodes in the state of the group {@code meta}. Its groups are not read, because the logs of the groups have the
 * members that are really in force.
 *
 * @param addresses by node
 * @param folderIds by node, the folder that it has registered last
 */
record OldRegistry(SortedMap<String, ClusterImage.Address> addresses, SortedMap<String, String> folderIds) {
  private static final int FORMAT = 1;
  private static final int REGISTER_NODE = 2;
  /** Begins a snapshot that also has the section for jobs. The registry is the last part, with the tag 0. */
  private static final int SECTIONS = -1;

  static OldRegistry of(OldReplica meta) throws IOException {
    OldRegistry registry = new OldRegistry(new TreeMap<>(), new TreeMap<>());
    Optional<InputStream> snapshot = meta.openSnapshot();
    if (snapshot.isPresent()) {
      registry.restore(new DataInputStream(snapshot.get()));
    }
    for (LogEntry.Command command : meta.commands()) {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(command.payload()));
      if (in.read() == FORMAT && in.read() == REGISTER_NODE) {
        registry.register(in);
      }
    }
    return registry;
  }

  private void restore(DataInputStream in) throws IOException {
    if (in.readByte() == SECTIONS) {
      in.skipNBytes(1); // the number of parts
      while (in.readByte() != 0) {
        in.skipNBytes(in.readInt());
      }
      in.skipNBytes(Integer.BYTES + 1); // the length of the part, and its format
    }
    in.skipNBytes(Long.BYTES); // the registry's number
    for (int left = in.readInt(); left > 0; left--) {
      register(in);
      in.skipNBytes(Long.BYTES); // the registry's number when the folder was registered
    }
  }

  private void register(DataInputStream in) throws IOException {
    String node = in.readUTF();
    addresses.put(node,
        new ClusterImage.Address(in.readUTF(), in.readInt(), Optional.of(in.readUTF()).filter(url -> !url.isEmpty())));
    folderIds.put(node, in.readUTF());
  }
}
