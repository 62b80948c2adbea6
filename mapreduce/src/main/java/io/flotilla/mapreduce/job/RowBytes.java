package io.flotilla.mapreduce.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.kv.table.Cell;
import io.flotilla.kv.table.Row;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A row as one record of the input: its name, and then its cells. The bytes never leave the JVM of their task. */
public final class RowBytes {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  public RowBytes(String name) {
    write(name.getBytes(UTF_8));
  }

  public void add(Cell cell) {
    write(cell.column().getBytes(UTF_8));
    out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(cell.timestamp()).array());
    write(cell.value());
  }

  private void write(byte[] field) {
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(field.length).array());
    out.writeBytes(field);
  }

  public int sizeBytes() {
    return out.size();
  }

  public byte[] toArray() {
    return out.toByteArray();
  }

  public static Row decode(byte[] array, int from, int length) {
    ByteBuffer in = ByteBuffer.wrap(array, from, length);
    String name = new String(read(in), UTF_8);
    List<Cell> cells = new ArrayList<>();
    while (in.hasRemaining()) {
      cells.add(new Cell(new String(read(in), UTF_8), in.getLong(), read(in)));
    }
    return new Row(name, cells);
  }

  private static byte[] read(ByteBuffer in) {
    byte[] field = new byte[in.getInt()];
    in.get(field);
    return field;
  }
}
