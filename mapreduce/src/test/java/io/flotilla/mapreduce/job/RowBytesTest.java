package io.flotilla.mapreduce.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.table.Cell;
import io.flotilla.kv.table.Row;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RowBytesTest {
  private final Random random = new Random(1);

  private String text() {
    return random.ints(random.nextInt(6), 0, 0xD000).collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  private Cell cell() {
    byte[] value = new byte[random.nextInt(9)];
    random.nextBytes(value);
    return new Cell(text(), random.nextLong(), value);
  }

  @Test
  void eachRowIsDecodedAsItWas() {
    for (int i = 0; i < 100; i++) {
      Row row = new Row(text(), Stream.generate(this::cell).limit(random.nextInt(4)).toList());
      RowBytes encoded = new RowBytes(row.name());
      row.cells().forEach(encoded::add);

      assertThat(RowBytes.decode(encoded.toArray(), 0, encoded.sizeBytes())).usingRecursiveComparison().isEqualTo(row);
    }
  }
}
