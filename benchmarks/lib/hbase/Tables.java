import java.io.IOException;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Get;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.Table;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;
import org.apache.hadoop.hbase.util.Bytes;

/** Creates a table that has its name in a cell. Without that argument, it prints these cells of all tables. */
public final class Tables {
  private static final byte[] NAME = Bytes.toBytes("name");

  private Tables() {}

  public static void main(String[] args) throws IOException {
    try (Connection connection = ConnectionFactory.createConnection(); Admin admin = connection.getAdmin()) {
      if (args.length > 0) {
        TableName name = TableName.valueOf(args[0]);
        admin.createTable(TableDescriptorBuilder.newBuilder(name).setColumnFamily(ColumnFamilyDescriptorBuilder.of(NAME)).build());
        try (Table table = connection.getTable(name)) {
          table.put(new Put(NAME).addColumn(NAME, NAME, name.getName()));
        }
        return;
      }
      for (TableName name : admin.listTableNames()) {
        try (Table table = connection.getTable(name)) {
          System.out.println(Bytes.toString(table.get(new Get(NAME)).value()));
        }
      }
    }
  }
}
