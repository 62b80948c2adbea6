package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A file of a folder's journal, as text. It is read without the product's code, which would hide an earlier use of the file.
 *
 * @param frames the frames of the file's latest use
 * @param rest what follows them
 */
record GoldenSegment(String frames, String rest) {
  private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES;

  static List<GoldenSegment> allIn(Path data) throws IOException {
    List<GoldenSegment> segments = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(data.resolve("journal"), "*.segment")) {
      for (Path file : files) {
        segments.add(of(Files.readAllBytes(file)));
      }
    }
    return segments;
  }

  /** A frame begins with its segment's salt plus its offset, and then has its length. */
  private static GoldenSegment of(byte[] bytes) {
    ByteBuffer file = ByteBuffer.wrap(bytes);
    int end = 0;
    while (end + HEAD_BYTES <= bytes.length && file.getLong(end) == file.getLong(0) + end) {
      end += file.getInt(end + Long.BYTES);
    }
    return new GoldenSegment(new String(bytes, 0, end, ISO_8859_1), new String(bytes, end, bytes.length - end, ISO_8859_1));
  }
}
