package io.flotilla.backup;

import java.time.Instant;

/**
 * The first line of a backup.
 *
 * @param time the moment of the backup
 * @param version of the program that wrote the file
 * @param revision at least the highest revision of any group
 */
public record BackupHeader(Instant time, String version, long revision) {
  private static final int FORMAT = 1;

  byte[] toLine() {
    return Fields.lineOf(Fields.newObject().put("flotilla", "backup").put("format", FORMAT).put("time", time.toString())
        .put("version", version).put("revision", revision));
  }

  static BackupHeader of(Fields line) throws BadFileException {
    if (!line.text("flotilla").equals("backup")) {
      throw line.wrong("flotilla", "must be \"backup\"");
    }
    long format = line.number("format", 1, Integer.MAX_VALUE);
    if (format > FORMAT) { // Comes before the other fields, because a newer format may have others.
      throw line.refused("the backup has format %s, but this version reads only format %s; use a newer version of Flotilla"
          .formatted(format, FORMAT));
    }
    line.allowOnly("flotilla", "format", "time", "version", "revision");
    return new BackupHeader(line.time("time"), line.text("version"), line.number("revision", 0, KeyLines.MAX_REVISION));
  }
}
