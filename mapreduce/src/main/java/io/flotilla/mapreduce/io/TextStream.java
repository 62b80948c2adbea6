package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.objects.BulkInput;
import io.flotilla.mapreduce.objects.ObjectException;
import io.flotilla.text.FileKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.input.ReaderInputStream;
import org.tukaani.xz.MemoryLimitException;

/**
 * The text of a whole document as UTF-8, whichever compression and encoding it has.
 *
 * @param offset where {@code bytes} begins in the text: after a byte order mark of UTF-8, and otherwise at 0
 * @param hasMark whether the document has a byte order mark
 */
record TextStream(InputStream bytes, long offset, boolean hasMark) {
  /** A file that was compressed again by a download or a backup has two. A crafted file could have any number. */
  private static final int MAX_COMPRESSIONS = 3;

  /** Opens a library's stream. */
  private interface Decoder {
    InputStream open() throws IOException;
  }

  /** Whether a reader can begin in the middle of such a file. */
  static boolean canBeCut(FileKind kind) {
    return kind instanceof FileKind.Text text && text.charset().equals(StandardCharsets.UTF_8);
  }

  static boolean hasMark(FileKind kind) {
    return kind instanceof FileKind.Text text && text.markBytes() > 0;
  }

  /** Refuses a file that is not text. What a compressed file contains shows only when a task reads it. */
  static boolean canBeCut(String source, byte[] head) throws JobRefusedException {
    FileKind kind = FileKind.of(head);
    if (kind instanceof FileKind.Unreadable unreadable) {
      throw JobRefusedException.invalid(new UnreadableInputException(source, unreadable).getMessage());
    }
    return canBeCut(kind);
  }

  /**
   * Opens the text.
   *
   * @throws UnreadableInputException now or during a later read
   */
  static TextStream of(String source, InputStream stored, Decompressors decompressors) throws IOException {
    return of(source, stored, decompressors, 0);
  }

  private static TextStream of(String source, InputStream stored, Decompressors decompressors, int compressions) throws IOException {
    PushbackInputStream in = new PushbackInputStream(stored, FileKind.HEAD_BYTES);
    byte[] head = in.readNBytes(FileKind.HEAD_BYTES);
    in.unread(head);
    return switch (FileKind.of(head)) {
      case FileKind.Unreadable kind -> throw new UnreadableInputException(source, kind);
      case FileKind.Compressed _ when compressions == MAX_COMPRESSIONS -> throw new UnreadableInputException(source,
          new FileKind.Unreadable("compressed more than %d times".formatted(MAX_COMPRESSIONS), "unpack it first"));
      case FileKind.Compressed kind ->
          of(source, new Decoded(source, kind, () -> decompressors.open(kind.compression(), in)), decompressors, compressions + 1);
      case FileKind.Text kind -> {
        in.skipNBytes(kind.markBytes());
        yield canBeCut(kind) ? new TextStream(in, kind.markBytes(), hasMark(kind))
            : new TextStream(new Decoded(source, kind, () -> asUtf8(in, kind.charset())), 0, true);
      }
    };
  }

  private static InputStream asUtf8(InputStream in, Charset charset) throws IOException {
    return ReaderInputStream.builder().setReader(new InputStreamReader(in, charset.newDecoder()))
        .setCharset(StandardCharsets.UTF_8).get();
  }

  /** Names the file if its content cannot be decoded. Some libraries report damage by unchecked exceptions. */
  private static final class Decoded extends BulkInput {
    private final String source;
    private final FileKind kind;
    private final InputStream in;

    Decoded(String source, FileKind kind, Decoder decoder) throws IOException {
      this.source = source;
      this.kind = kind;
      try {
        this.in = decoder.open();
      } catch (IOException | RuntimeException e) {
        throw damaged(e);
      }
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      try {
        return in.read(bytes, from, length);
      } catch (IOException | RuntimeException e) {
        throw damaged(e);
      }
    }

    private IOException damaged(Exception failure) {
      return switch (failure) {
        case UnreadableInputException known -> known;
        case ObjectException ofStore -> ofStore; // The bytes are not to blame, and another attempt may succeed.
        case MemoryLimitException tooLarge -> new UnreadableInputException(source, dictionaryOf(tooLarge));
        default -> new UnreadableInputException(source, kind, failure);
      };
    }

    private static FileKind.Unreadable dictionaryOf(MemoryLimitException tooLarge) {
      return new FileKind.Unreadable(
          "compressed with xz, and needs %d MiB of memory".formatted(Math.ceilDiv(tooLarge.getMemoryNeeded(), 1024)),
          "the limit is %d MiB, so raise flotilla.mapreduce.child.heap to twice the need".formatted(tooLarge.getMemoryLimit() / 1024));
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
