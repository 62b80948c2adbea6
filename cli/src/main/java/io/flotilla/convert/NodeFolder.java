package io.flotilla.convert;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * A node's data folder, and the two folders that a conversion puts beside it.
 *
 * @param path absolute, and without symbolic links
 * @param plannedId the node's id if it is known without the folder. Such a folder may be missing or empty, and is then
 *     written from the data of the other nodes
 */
public record NodeFolder(Path path, Optional<String> plannedId) {
  /** Ends the name of an old folder after the conversion. */
  public static final String KEPT_SUFFIX = ".format-1";

  private static final String STAGED_SUFFIX = ".converting";
  private static final String FORMAT_FILE = "FORMAT";

  /** The folder that a user has named. A pattern such as {@code data/n*} also names the folders beside it. */
  public static NodeFolder named(Path path) throws IOException {
    Path real = real(path);
    String name = real.toString();
    for (String suffix : new String[] {KEPT_SUFFIX, STAGED_SUFFIX}) {
      if (name.endsWith(suffix)) {
        return new NodeFolder(Path.of(name.substring(0, name.length() - suffix.length())), Optional.empty());
      }
    }
    return new NodeFolder(real, Optional.empty());
  }

  /** The folder of a node in a local cluster. */
  public static NodeFolder planned(Path path, String nodeId) throws IOException {
    return new NodeFolder(real(path), Optional.of(nodeId));
  }

  /** A link stays, and its target is converted. The target may be missing after an interrupted conversion. */
  private static Path real(Path path) throws IOException {
    if (Files.exists(path)) {
      return path.toRealPath();
    }
    Path target = Files.isSymbolicLink(path) ? path.resolveSibling(Files.readSymbolicLink(path)) : path;
    Path absolute = target.toAbsolutePath().normalize();
    return Files.exists(absolute.getParent()) ? absolute.getParent().toRealPath().resolve(absolute.getFileName()) : absolute;
  }

  /** Where the old folder is after the conversion. */
  public Path kept() {
    return Path.of(path + KEPT_SUFFIX);
  }

  /** Where the new folder is written. */
  Path staged() {
    return Path.of(path + STAGED_SUFFIX);
  }

  /** Whether a node has used the folder, in any format. */
  public boolean isUsed() {
    return Files.exists(path.resolve(FORMAT_FILE));
  }

  /** Whether the folder has format 1, or its conversion was interrupted. */
  public boolean needsConversion() throws IOException {
    return Files.exists(staged()) || isOld();
  }

  boolean isOld() throws IOException {
    return isUsed() && marker().getProperty("format", "").equals("1");
  }

  /** The id of the node that has used the folder, or will use it. */
  String nodeId() throws IOException {
    return isUsed() ? marker().getProperty("nodeId") : plannedId.orElseThrow();
  }

  /** Refuses a folder that does not name its format and its node. */
  public void requireMarked() throws IOException {
    if (!isUsed()) {
      throw new IOException(Files.exists(path)
          ? "%s is not a data folder: it has no file %s".formatted(path, FORMAT_FILE) : "there is no folder " + path);
    }
    Properties marker = marker();
    if (!marker.getProperty("format", "").matches("[1-9][0-9]*") || marker.getProperty("nodeId", "").isEmpty()) {
      throw new IOException("%s is damaged: it must have a format and a nodeId".formatted(path.resolve(FORMAT_FILE)));
    }
  }

  private Properties marker() throws IOException {
    Properties marker = new Properties();
    try (InputStream in = Files.newInputStream(path.resolve(FORMAT_FILE))) {
      marker.load(in);
    } catch (IllegalArgumentException _) {
      marker.clear();
    }
    return marker;
  }
}
