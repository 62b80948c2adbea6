package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.job.MapReduceSettings;
import java.io.IOException;
import java.util.Optional;

/** Reads whole documents. The key is the document's name. */
final class WholeFileReader extends RecordReader<String, Bytes> {
  WholeFileReader(Documents documents, MapReduceSettings settings) {
    super(documents, settings);
    value = new Bytes();
  }

  @Override
  public boolean next() throws IOException {
    for (Optional<Document> next = documents.next(); next.isPresent(); next = documents.next()) {
      key = source();
      byte[] content = next.get().bytes().readNBytes(maxRecordBytes + 1);
      if (content.length <= maxRecordBytes) {
        bytesRead += content.length;
        value.set(content, 0, content.length);
        return true;
      }
      skipOversized("file");
    }
    return false;
  }
}
