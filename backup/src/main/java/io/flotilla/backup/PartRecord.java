package io.flotilla.backup;

import java.util.ArrayList;
import java.util.List;

/** A line of a backup with one record of a service's part. Only the service knows what the bytes mean. */
public record PartRecord(String part, byte[] data) {
  /** Returns UTF-8 with a final line feed. */
  public byte[] toLine() {
    return Fields.lineOf(Fields.newObject().put("part", part).put("data", data));
  }

  /** Reads plain lines, all of which must be of this part. */
  public static List<byte[]> readAll(String part, byte[] text) throws BadFileException {
    List<byte[]> records = new ArrayList<>();
    for (Fields line : Lines.parseAll(text)) {
      records.add(read(line, List.of(part)).data);
    }
    return records;
  }

  static boolean isOne(Fields line) {
    return line.has("part");
  }

  static PartRecord read(Fields line, List<String> parts) throws BadFileException {
    line.allowOnly("part", "data");
    if (!parts.contains(line.text("part"))) {
      throw line.wrong("part", "must be one of " + parts);
    }
    return new PartRecord(line.text("part"), line.base64("data"));
  }
}
