package io.flotilla.cluster.register;

import io.flotilla.persistence.StoredContent;
import io.flotilla.persistence.StreamedSnapshot;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/** The header has the epoch. The content is the number of the table's changes, and then each with its length. */
final class AcceptorSnapshot {
  private AcceptorSnapshot() {}

  /** Later changes of the acceptor do not affect the result. */
  static StreamedSnapshot of(Acceptor acceptor) {
    List<AcceptorChange> table = acceptor.table();
    return new StreamedSnapshot(new AcceptorChange.Batch(List.of(new AcceptorChange.Entered(acceptor.epoch()))), out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeInt(table.size());
      for (AcceptorChange change : table) {
        byte[] bytes = AcceptorChange.CODEC.encode(change);
        data.writeInt(bytes.length);
        data.write(bytes);
      }
      data.flush();
    });
  }

  static void restore(StreamedSnapshot snapshot, Acceptor empty) throws IOException {
    ((AcceptorChange.Batch) snapshot.header()).changes().forEach(empty::apply);
    try (DataInputStream data = new DataInputStream(((StoredContent) snapshot.content()).open(0))) {
      for (int left = data.readInt(); left > 0; left--) {
        empty.apply(AcceptorChange.CODEC.decode(data.readNBytes(data.readInt())));
      }
    }
  }
}
