package io.flotilla.files.process;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.files.node.NamespaceClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Proves which group the chunks of a folder belong to, so that they can be deleted once that group is gone.
 *
 * @param dataFolderId the node's data folder. The chunks may be on another disk, which could later be given to another cluster
 */
record DeletionNote(String dataFolderId, long generation, String namespaceId) {
  private static final String NAME = "group";
  private static final String NAMESPACE_ID = "table-id";
  private static final String SCRUB_POSITION = "scrub-position";
  private static final Pattern TEXT = Pattern.compile("(\\S+) ([0-9]{1,18}) (\\S+) [0-9a-f]+");

  static boolean existsIn(Path folder) {
    return Files.exists(folder.resolve(NAME));
  }

  /** Empty if there is none, or if it is damaged. */
  static Optional<DeletionNote> readFrom(Path folder) throws IOException {
    Optional<String> stored = textOf(folder.resolve(NAME));
    return stored.map(TEXT::matcher).filter(Matcher::matches)
        .map(text -> new DeletionNote(text.group(1), Long.parseLong(text.group(2)), text.group(3)))
        .filter(note -> stored.equals(Optional.of(note.text())));
  }

  /** The namespace that the folder's chunks belong to. */
  static Optional<String> namespaceOf(Path folder) throws IOException {
    return textOf(folder.resolve(NAMESPACE_ID));
  }

  private static Optional<String> textOf(Path file) throws IOException {
    return Files.exists(file) ? Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1).strip()) : Optional.empty();
  }

  void writeTo(Path folder) throws IOException {
    ChunkFolder.open(folder).writeNote(NAME, text());
  }

  /** Ends with a checksum. Otherwise a flipped bit in the generation could make a living group look removed. */
  private String text() {
    String fields = dataFolderId + " " + generation + " " + namespaceId;
    CRC32C checksum = new CRC32C();
    checksum.update(fields.getBytes(StandardCharsets.ISO_8859_1));
    return fields + " " + Long.toHexString(checksum.getValue());
  }

  /** A registry from before the group proves nothing. */
  boolean isGroupGoneIn(Registry registry) {
    GroupEntry group = registry.groups().get(NamespaceClient.GROUP);
    return registry.number() > generation && (group == null || group.generation() > generation);
  }

  /** The namespace's id goes after the chunks, because a new namespace takes the folder from then on. So this can be repeated after a crash. */
  void erase(Path folder) throws IOException, InterruptedException {
    if (namespaceOf(folder).equals(Optional.of(namespaceId))) {
      ChunkFolder chunks = ChunkFolder.open(folder);
      for (long chunk : chunks.list()) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        chunks.delete(chunk);
      }
      Files.deleteIfExists(folder.resolve(SCRUB_POSITION));
      Files.delete(folder.resolve(NAMESPACE_ID));
    }
    Files.deleteIfExists(folder.resolve(NAME));
  }
}
