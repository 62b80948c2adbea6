package io.flotilla.persistence;

import io.flotilla.codec.Level;
import io.flotilla.os.DurableFiles;
import io.flotilla.persistence.DataDirectory.RefusedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.zip.CRC32C;

/**
 * The content of the file {@code FORMAT} in a data folder. The format of level 1 is 2, and each level adds one.
 *
 * @param creatorLevel see {@link FolderLevel#creatorLevel}
 */
record FormatFile(String nodeId, int level, int creatorLevel) {
  static final String NAME = "FORMAT";

  private static final String FORMAT_KEY = "format";
  private static final String NODE_ID_KEY = "nodeId";
  private static final String CREATOR_KEY = "creatorLevel";
  /** Release 1.0.0 ignores this key, and does not write it. */
  private static final String CHECKSUM_KEY = "checksum";
  private static final int FORMAT_BEFORE_LEVELS = 1;

  /** Reads the file of a folder, and refuses a format that this program cannot open. */
  static FormatFile read(Path folder) throws IOException {
    Properties marker = new Properties();
    try (InputStream in = Files.newInputStream(folder.resolve(NAME))) {
      marker.load(in);
    } catch (IllegalArgumentException e) {
      throw new RefusedException(folder, "its file " + NAME + " is damaged: " + e.getMessage());
    }
    int format = number(folder, FORMAT_KEY, marker.getProperty(FORMAT_KEY, "(none)"));
    if (marker.containsKey(CHECKSUM_KEY) && !marker.getProperty(CHECKSUM_KEY).equals(checksumOf(marker))) {
      throw new RefusedException(folder, "its file " + NAME + " is damaged: it does not match its checksum");
    }
    if (format == FORMAT_BEFORE_LEVELS) {
      throw new RefusedException(folder, "its format is 1, which must be converted. Stop all nodes, and run: "
          + "flotilla upgrade FOLDER..., with the data folders of all nodes");
    }
    if (format > formatOf(Level.HIGHEST)) {
      throw new RefusedException(folder, "its format is %d, this program knows only formats up to %d; use a newer version"
          .formatted(format, formatOf(Level.HIGHEST)));
    }
    return new FormatFile(marker.getProperty(NODE_ID_KEY, "(none)"), format - FORMAT_BEFORE_LEVELS,
        number(folder, CREATOR_KEY, marker.getProperty(CREATOR_KEY, Integer.toString(Level.FIRST))));
  }

  FormatFile withLevel(int next) {
    return new FormatFile(nodeId, next, creatorLevel);
  }

  /** Writes the file atomically. Otherwise a crash could leave half a file, and the folder would be refused as damaged. */
  void write(Path folder) throws IOException {
    Properties marker = new Properties();
    marker.setProperty(FORMAT_KEY, Integer.toString(formatOf(level)));
    marker.setProperty(NODE_ID_KEY, nodeId);
    marker.setProperty(CREATOR_KEY, Integer.toString(creatorLevel));
    marker.setProperty(CHECKSUM_KEY, checksumOf(marker));
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    marker.store(content, "Flotilla data folder");
    DurableFiles.write(folder.resolve(NAME), content.toByteArray());
  }

  private static String checksumOf(Properties marker) {
    CRC32C crc = new CRC32C();
    for (String key : List.of(FORMAT_KEY, NODE_ID_KEY, CREATOR_KEY)) {
      crc.update((marker.getProperty(key, "") + "\n").getBytes(StandardCharsets.UTF_8));
    }
    return Long.toHexString(crc.getValue());
  }

  private static int formatOf(int level) {
    return level + FORMAT_BEFORE_LEVELS;
  }

  private static int number(Path folder, String key, String value) {
    if (!value.matches("[1-9][0-9]{0,8}")) {
      throw new RefusedException(folder,
          "its file %s is damaged: %s is '%s', expected a positive number".formatted(NAME, key, value));
    }
    return Integer.parseInt(value);
  }
}
