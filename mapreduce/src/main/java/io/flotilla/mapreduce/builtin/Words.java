package io.flotilla.mapreduce.builtin;

import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;

/**
 * Finds the words in a UTF-8 text. A word begins with a Unicode letter, continues with letters and their combining marks, and
 * keeps its case. Works on the bytes, and decodes only what is outside ASCII.
 */
final class Words {
  /** Persian and the scripts of India use these two between the letters of a word. */
  private static final int NON_JOINER = 0x200C;
  private static final int JOINER = 0x200D;
  /** A word of lower characters has only one spelling. */
  private static final int FIRST_MARK = 0x300;

  private final Bytes word = new Bytes();
  private byte[] text = {};
  private int at;
  private int end;
  private boolean mayChange;

  void read(Bytes line) {
    text = line.array();
    at = line.from();
    end = at + line.length();
  }

  /** Moves to the next word. Returns false if there is none. */
  boolean next() {
    int first = skip(false, at);
    if (first == end) {
      at = end;
      return false;
    }
    mayChange = false;
    at = skip(true, first);
    word.set(text, first, at - first);
    if (mayChange) {
      compose();
    }
    return true;
  }

  /** The current word. Valid until the next call of {@link #next}. */
  Bytes word() {
    return word;
  }

  /** An accent or a Korean syllable may be saved as one character or as several. Both spellings are the same word (Unicode's form NFC). */
  private void compose() {
    byte[] composed = Normalizer.normalize(word.toString(), Normalizer.Form.NFC).getBytes(StandardCharsets.UTF_8);
    word.set(composed, 0, composed.length);
  }

  /** Returns the end of the word, or of the other characters, that begin at {@code from}. */
  private int skip(boolean inWord, int from) {
    byte[] bytes = text;
    int limit = end;
    int i = from;
    while (i < limit) {
      byte b = bytes[i];
      if (b >= 0) {
        int lower = (b | 0x20) - 'a';
        if ((lower >= 0 && lower < 26) != inWord) {
          return i;
        }
        i++;
      } else {
        int codePoint = Utf8.codePointAt(bytes, i, limit);
        int next = i + Utf8.sizeOf(codePoint);
        boolean belongs = Character.isLetter(codePoint) || (inWord && continuesWord(codePoint, next));
        if (belongs != inWord) {
          return i;
        }
        mayChange |= codePoint >= FIRST_MARK;
        i = next;
      }
    }
    return limit;
  }

  private boolean continuesWord(int codePoint, int next) {
    if (codePoint == NON_JOINER || codePoint == JOINER) {
      return next < end && Character.isLetter(Utf8.codePointAt(text, next, end));
    }
    int type = Character.getType(codePoint);
    return type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK || type == Character.ENCLOSING_MARK;
  }
}
