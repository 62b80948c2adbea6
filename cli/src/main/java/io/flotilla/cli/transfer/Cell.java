package io.flotilla.cli.transfer;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A cell of a file. Without a timestamp, it gets the time of its write. */
record Cell(String column, Optional<Long> timestamp, byte[] value) {
  /** For the value of an {@link Entry}. */
  static byte[] encode(List<Cell> cells) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (Cell cell : cells) {
      out.writeUTF(cell.column);
      out.writeBoolean(cell.timestamp.isPresent());
      if (cell.timestamp.isPresent()) {
        out.writeLong(cell.timestamp.get());
      }
      out.writeInt(cell.value.length);
      out.write(cell.value);
    }
    return bytes.toByteArray();
  }

  static List<Cell> decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    List<Cell> cells = new ArrayList<>();
    while (in.available() > 0) {
      cells.add(new Cell(in.readUTF(), in.readBoolean() ? Optional.of(in.readLong()) : Optional.empty(), in.readNBytes(in.readInt())));
    }
    return cells;
  }
}
