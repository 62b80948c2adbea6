package io.flotilla.scenarios.disk;

import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/** Reads all records of the tables that its arguments name. It runs on the class path of a release, and fails if that cannot read one. */
final class TableReader {
  private TableReader() {}

  public static void main(String[] tables) throws RocksDBException {
    RocksDB.loadLibrary();
    for (String table : tables) {
      try (Options options = new Options(); ReadOptions reads = new ReadOptions(); SstFileReader reader = new SstFileReader(options)) {
        reader.open(table);
        reader.verifyChecksum();
        try (SstFileReaderIterator records = reader.newIterator(reads)) {
          records.seekToFirst();
          while (records.isValid()) {
            records.next();
          }
          records.status();
        }
      }
    }
  }
}
