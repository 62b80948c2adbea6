package io.flotilla.text;

import io.flotilla.text.FileKind.Compressed;
import io.flotilla.text.FileKind.Compression;
import io.flotilla.text.FileKind.Text;
import io.flotilla.text.FileKind.Unreadable;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The first bytes of a kind, as a pattern of their hexadecimal digits. */
final class Signature {
  private static final String UNPACK = "unpack it first";
  private static final String EXPORT = "export it as plain text first";
  private static final String HADOOP = "convert it with 'hadoop fs -text' first";
  private static final int MIN_BINARY_BYTES = 4;
  private static final int MIN_WIDE_BYTES = 8;

  /**
   * The first match counts. The marks of UTF-32 come before those of UTF-16, with which they begin. A magic word of
   * letters counts only with what follows it, because Hive separates the fields of a text by control characters.
   */
  private static final List<Signature> ALL = List.of(
      new Signature("efbbbf", new Text(StandardCharsets.UTF_8, 3)),
      new Signature("fffe0000", new Text(StandardCharsets.UTF_32LE, 4)),
      new Signature("0000feff", new Text(StandardCharsets.UTF_32BE, 4)),
      new Signature("fffe", new Text(StandardCharsets.UTF_16LE, 2)),
      new Signature("feff", new Text(StandardCharsets.UTF_16BE, 2)),
      new Signature("1f8b(08|$)", new Compressed(Compression.GZIP)),
      new Signature("425a683[1-9](3141592653|1772453850|(31(41(59(26)?)?)?|17(72(45(38)?)?)?)?$)", new Compressed(Compression.BZIP2)),
      new Signature("fd377a58", new Compressed(Compression.XZ)),
      new Signature("28b52ffd|5.2a4d18", new Compressed(Compression.ZSTD)),
      new Signature("504b(0304|0506|0708)", new Unreadable("a zip archive, or an office document", UNPACK)),
      new Signature(".{514}7573746172(00|202000)", new Unreadable("a tar archive", UNPACK)),
      new Signature("377abcaf271c", new Unreadable("a 7z archive", UNPACK)),
      new Signature("526172211a07", new Unreadable("a rar archive", UNPACK)),
      new Signature("04224d18|02214c18", new Unreadable("compressed with lz4", UNPACK)),
      new Signature("1f9d", new Unreadable("compressed with compress", UNPACK)),
      new Signature("5d0000|4c5a495001..00", new Unreadable("compressed with lzma or lzip", UNPACK)),
      new Signature("894c5a4f00", new Unreadable("compressed with lzop", UNPACK)),
      new Signature("ff060000734e61507059", new Unreadable("compressed with snappy", UNPACK)),
      new Signature("255044462d3[12]2e", new Unreadable("a PDF document", EXPORT)),
      new Signature("d0cf11e0a1b11ae1", new Unreadable("an office document", EXPORT)),
      new Signature("50415231150[0246]15", new Unreadable("a Parquet file", EXPORT)),
      new Signature("4f626a01(..)*6176726f2e", new Unreadable("an Avro file", EXPORT)),
      new Signature("5345510[4-6](..)*(2e|00)", new Unreadable("a SequenceFile of Hadoop", HADOOP)),
      new Signature("4f5243(..){0,64}?00", new Unreadable("an ORC file", EXPORT)),
      new Signature("789c", new Unreadable("compressed with zlib, as in Hadoop's .deflate", HADOOP)));
  /** Such a file has no magic number. It begins with two lengths, unless it is empty. */
  private static final Pattern HADOOP_BLOCK = Pattern.compile("(00(?!000000).{6}){2}|0{8}$");

  private final Pattern digits;
  private final FileKind kind;

  private Signature(String digits, FileKind kind) {
    this.digits = Pattern.compile(digits);
    this.kind = kind;
  }

  static FileKind kindOf(byte[] head) {
    int length = Math.min(head.length, FileKind.HEAD_BYTES);
    String digits = HexFormat.of().formatHex(head, 0, length);
    return ALL.stream().filter(known -> known.digits.matcher(digits).lookingAt()).findFirst().map(known -> known.kind)
        .orElseGet(() -> withoutSignature(head, length, digits));
  }

  private static FileKind withoutSignature(byte[] head, int length, String digits) {
    if (isWide(head, length)) {
      return new Unreadable("text in UTF-32 or UTF-16 without a byte order mark", "save it as UTF-8");
    }
    if (HADOOP_BLOCK.matcher(digits).lookingAt()) {
      return new Unreadable("binary, probably compressed with Hadoop's snappy or lz4", HADOOP);
    }
    return isBinary(head, length) ? new Unreadable("in an unknown binary format", EXPORT) : new Text(StandardCharsets.UTF_8, 0);
  }

  /** Each sign alone also occurs in text: Hive separates fields by control characters, and Latin-1 is not valid UTF-8. */
  private static boolean isBinary(byte[] head, int length) {
    String text = new String(head, 0, length, StandardCharsets.UTF_8);
    long rareControls = text.chars().filter(each -> (each >= 4 && each <= 6) || (each >= 0x10 && each <= 0x1a)).count();
    // The head may end within a character.
    return rareControls >= MIN_BINARY_BYTES && text.chars().limit(text.length() - 1L).anyMatch(each -> each == 0 || each == 0xfffd);
  }

  /** In these encodings, the high bytes of most characters are control characters, and they are on the same side of each pair. */
  private static boolean isWide(byte[] head, int length) {
    long even = IntStream.range(0, length / 2).filter(pair -> isHighByte(head[2 * pair])).count();
    long odd = IntStream.range(0, length / 2).filter(pair -> isHighByte(head[2 * pair + 1])).count();
    return length >= MIN_WIDE_BYTES && Math.max(even, odd) > length / 4 && 3 * Math.min(even, odd) <= 2 * Math.max(even, odd);
  }

  /** Of Latin, Greek, Cyrillic, Hebrew or Arabic. */
  private static boolean isHighByte(byte value) {
    return value == 0 || (value >= 3 && value <= 6);
  }
}
