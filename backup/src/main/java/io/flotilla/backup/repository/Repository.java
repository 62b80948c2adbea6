package io.flotilla.backup.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Content;
import io.flotilla.text.Printable;
import io.flotilla.work.CommandFailedException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The backups of one cluster in a {@link Storage}.
 *
 * <pre>
 * repository.json    the format, and the cluster's id
 * backups/ID.gz      the file of a backup, with the names of the objects
 * backups/ID.index   the {@link SliceIndex}
 * backups/ID.json    the {@link Manifest}
 * packs/RUN-N.pack   slices, followed by their {@link PackList}
 * running/           the {@link RunMark}s
 * </pre>
 */
public record Repository(Storage storage) implements Closeable {
  private static final String ROOT = "repository.json";
  private static final int FORMAT = 1;
  private static final int MAX_ROOT_BYTES = 4096;

  /** A first command that was stopped leaves the first two, and a file system has the third. */
  private static final Set<String> HARMLESS = Set.of(Storage.DRAFTS, RunMark.FOLDER, "lost+found/");

  /** Refuses a place that is not a repository. */
  public void requireExisting() throws IOException {
    if (cluster().isEmpty()) {
      throw new CommandFailedException("%s is not a repository of backups: it has no %s".formatted(storage, ROOT));
    }
  }

  /** Refuses a place with other files, and the repository of another cluster. Changes nothing. */
  public void requireUsableBy(String cluster) throws IOException {
    Optional<String> owner = cluster();
    if (owner.isEmpty() && !storage.list("").stream().map(Storage.Item::name).allMatch(HARMLESS::contains)) {
      throw new CommandFailedException("%s has other files: a repository needs a new or empty folder".formatted(storage));
    }
    if (!owner.orElse(cluster).equals(cluster)) {
      throw new CommandFailedException(("%s has the backups of cluster %s, but this is cluster %s; use another folder. "
          + "A restored cluster is a new one").formatted(storage, Printable.line(owner.get()), cluster));
    }
  }

  public void claim(String cluster) throws IOException {
    if (cluster().isEmpty()) {
      storage.write(ROOT, (Manifest.JSON.createObjectNode().put("flotilla", "repository").put("format", FORMAT)
          .put("cluster", cluster) + "\n").getBytes(UTF_8));
    }
  }

  /** The id of the cluster that it belongs to. Empty if it is not a repository yet. */
  public Optional<String> cluster() throws IOException {
    JsonNode root;
    try {
      root = Manifest.JSON.readTree(plainRoot());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (JacksonException _) {
      root = Manifest.JSON.createObjectNode();
    }
    if (!root.path("flotilla").asString("").equals("repository")) {
      throw damagedRoot();
    }
    if (root.path("format").asInt(0) != FORMAT) {
      throw new CommandFailedException("%s has format %d, but this version reads only format %d; use a newer version of Flotilla"
          .formatted(storage, root.path("format").asInt(0), FORMAT));
    }
    return Optional.of(root.path("cluster").asString(""));
  }

  /** Each command reads this first, so none changes anything with a wrong or missing key. */
  private byte[] plainRoot() throws IOException {
    byte[] stored = storage.underlying().read(ROOT, 0, MAX_ROOT_BYTES);
    boolean hasKey = storage.encryption().isOn();
    if (!hasKey && Content.isEncrypted(stored)) {
      throw new CommandFailedException(storage + " is encrypted: specify its key with --key-file or $FLOTILLA_BACKUP_KEY_FILE");
    }
    if (hasKey && !Content.isEncrypted(stored)) {
      throw stored.length == 0 || stored[0] != '{' ? damagedRoot() : new CommandFailedException(storage + " is not encrypted, "
          + "but a key is given. Leave out --key-file and unset $FLOTILLA_BACKUP_KEY_FILE, or use a new repository");
    }
    try {
      return storage.encryption().plainBytesOf(stored);
    } catch (BadFileException bad) {
      throw new CommandFailedException("%s: %s: %s".formatted(storage, ROOT, bad.getMessage()), bad);
    }
  }

  private CommandFailedException damagedRoot() {
    return new CommandFailedException("%s: %s is damaged, or is of another program".formatted(storage, ROOT));
  }

  /** The oldest first. */
  public List<String> ids() throws IOException {
    return manifests().stream().map(Storage.Item::name).map(Manifest::idOf).sorted().toList();
  }

  /** The named backup, or else the newest. */
  public String choose(Optional<String> id) throws IOException {
    List<String> ids = ids();
    if (ids.isEmpty() || !ids.containsAll(id.stream().toList())) {
      throw new CommandFailedException("%s has no backup%s".formatted(storage,
          id.map(named -> " " + Printable.line(named) + "; 'backup list' shows the ids").orElse("")));
    }
    return id.orElse(ids.getLast());
  }

  List<Storage.Item> manifests() throws IOException {
    return storage.list(Manifest.FOLDER).stream()
        .filter(item -> Manifest.isOfBackup(item.name()) && item.name().endsWith(".json"))
        .toList();
  }

  public Map<Pack, Storage.Item> packs() throws IOException {
    Map<Pack, Storage.Item> packs = new HashMap<>();
    storage.list(Pack.FOLDER).forEach(item -> Pack.parse(item.name()).ifPresent(pack -> packs.put(pack, item)));
    return packs;
  }

  /** This method and the next three throw a {@link DamagedException} unless the file is as it was written. */
  public Manifest manifest(String id) throws IOException {
    try (LocalFile file = fetch(Manifest.nameOf(id))) {
      if (Files.size(file.path()) > Manifest.MAX_BYTES) {
        throw new DamagedException(Manifest.nameOf(id), false);
      }
      return manifestIn(Files.readAllBytes(file.path()), id);
    }
  }

  Manifest manifestIn(byte[] stored, String id) throws IOException {
    try {
      return Manifest.parse(id, storage.encryption().plainBytesOf(stored));
    } catch (BadFileException _) {
      throw new DamagedException(Manifest.nameOf(id), false);
    }
  }

  public LocalFile data(Manifest backup) throws IOException {
    return fetch(backup.dataName(), backup.dataSha256());
  }

  public SliceIndex index(Manifest backup) throws IOException {
    return new SliceIndex(fetch(backup.indexName(), backup.indexSha256()));
  }

  /** For a new backup with the same files. */
  public void copyIndex(Manifest backup, LocalFile draft) throws IOException {
    try (LocalFile index = fetch(backup.indexName(), backup.indexSha256());
        InputStream in = index.read(); OutputStream out = draft.write()) {
      in.transferTo(out);
    }
  }

  private LocalFile fetch(String name, String sha256) throws IOException {
    LocalFile file = fetch(name);
    if (!hasSha256(file, sha256)) {
      file.close();
      throw new DamagedException(name, false);
    }
    return file;
  }

  private static boolean hasSha256(LocalFile file, String sha256) throws IOException {
    try {
      return file.sha256().equals(sha256);
    } catch (BadFileException _) {
      return false;
    }
  }

  private LocalFile fetch(String name) throws IOException {
    try {
      return storage.fetch(name);
    } catch (NoSuchFileException _) {
      throw new DamagedException(name, true);
    }
  }

  /**
   * Stores a backup whose packs are stored. If a prune has taken the command for dead, those may be gone. A prune that
   * does so after the second check sees the manifest. A prune between the two checks may have seen it too, and deleted all
   * older backups. So the backup is withdrawn only if it lacks a file once that prune has ended.
   */
  public void commit(Manifest backup, LocalFile data, LocalFile index, RunMark mark)
      throws IOException, InterruptedException {
    if (ids().contains(backup.id())) {
      throw new CommandFailedException("%s already has a backup %s; check the nodes' clocks"
          .formatted(storage, backup.id()));
    }
    storage.store(data, backup.dataName());
    storage.store(index, backup.indexName());
    mark.requireHeld();
    storage.sync(backup.packs().keySet());
    storage.write(Manifest.nameOf(backup.id()), backup.toBytes());
    try {
      mark.requireHeld();
    } catch (CommandFailedException lost) {
      mark.awaitPrunes();
      if (!hasAllFiles(backup)) {
        storage.delete(Manifest.nameOf(backup.id()));
      }
      throw lost;
    }
  }

  private boolean hasAllFiles(Manifest backup) throws IOException {
    return Stream.concat(storage.list(Manifest.FOLDER).stream(), storage.list(Pack.FOLDER).stream()).map(Storage.Item::name)
        .collect(Collectors.toSet()).containsAll(backup.files());
  }

  @Override
  public void close() throws IOException {
    storage.close();
  }
}
