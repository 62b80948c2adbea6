package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.HeapShare;
import java.io.IOException;
import java.io.Reader;

/** Limits the text that a parser of JSON may read for one entry. The parser's own limits are for the whole document. */
final class BoundedEntries extends Reader {
  /** Each small value costs far more heap than its text. A key of 4,096 commas and the parser's buffer are well below this. */
  private static final int MAX_COMMAS = 20_000;

  private final Reader text;
  private long chars;
  private long commas;

  BoundedEntries(Reader text) {
    this.text = text;
  }

  void beginEntry() {
    chars = 0;
    commas = 0;
  }

  @Override
  public int read(char[] target, int from, int length) throws IOException {
    if (chars > HeapShare.BYTES || commas > MAX_COMMAS) {
      throw new BadFileException(commas > MAX_COMMAS ? "too many values: must have at most " + MAX_COMMAS : HeapShare.excess());
    }
    int count = text.read(target, from, length);
    for (int at = from; at < from + count; at++) {
      chars++;
      commas += target[at] == ',' ? 1 : 0;
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
