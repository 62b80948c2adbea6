import java.io.IOException;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.avro.Avro;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.data.GenericRecord;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.data.Record;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.DataWriter;
import org.apache.iceberg.jdbc.JdbcCatalog;
import org.apache.iceberg.types.Types;

/** Appends a row, or prints all rows. Arguments: the URL of S3, the catalog's file, and optionally the new row. */
public final class Rows {
  private static final TableIdentifier NAME = TableIdentifier.of("shop", "items");
  private static final Schema SCHEMA = new Schema(Types.NestedField.required(1, "item", Types.StringType.get()));

  private Rows() {}

  public static void main(String[] args) throws IOException {
    try (JdbcCatalog catalog = new JdbcCatalog()) {
      catalog.initialize("shop", Map.of("uri", "jdbc:sqlite:" + args[1], "warehouse", "s3://iceberg", "s3.endpoint", args[0],
          "io-impl", "org.apache.iceberg.aws.s3.S3FileIO", "s3.path-style-access", "true", "s3.checksum-enabled", "true"));
      Table table = catalog.tableExists(NAME) ? catalog.loadTable(NAME) : catalog.createTable(NAME, SCHEMA);
      if (args.length > 2) {
        append(table, args[2]);
        return;
      }
      try (CloseableIterable<Record> rows = IcebergGenerics.read(table).build()) {
        rows.forEach(row -> System.out.println(row.get(0)));
      }
    }
  }

  private static void append(Table table, String item) throws IOException {
    DataWriter<Record> writer = Avro.writeData(table.io().newOutputFile(table.locationProvider().newDataLocation(item + ".avro")))
        .forTable(table).createWriterFunc(org.apache.iceberg.data.avro.DataWriter::create).overwrite().build();
    try (writer) {
      writer.write(GenericRecord.create(SCHEMA).copy("item", item));
    }
    table.newAppend().appendFile(writer.toDataFile()).commit();
  }
}
