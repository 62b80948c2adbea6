package io.flotilla.cli.backup;

import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.IndexWriter;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Pack;
import io.flotilla.backup.repository.PackWriter;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.RunMark;
import io.flotilla.backup.repository.Stock;
import io.flotilla.backup.repository.Storage;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.cli.files.S3Storage;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.node.LocalToken;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Adds one backup to a repository. With {@code copiesAll}, it uses no pack that is already there. */
record RepositoryCreate(Repository repository, PartsApi cluster, Download download, boolean copiesAll, int packBytes,
    PrintWriter err) {
  record Created(Manifest manifest, Contents contents) {}

  Created run(PartsApi.Cluster described) throws IOException, InterruptedException {
    Storage storage = repository.storage();
    refuseInsideDataFolder(storage);
    repository.requireUsableBy(described.id());
    try (RunMark mark = RunMark.ofCreate(storage, new TerminalContext(err).randomLong())) {
      if (storage instanceof S3Storage bucket && described.hasData().containsKey(Parts.FILES)
          && cluster.hasObject(bucket.bucket(), bucket.keyOf(mark.name()))) {
        throw inside();
      }
      repository.claim(described.id());
      return create(mark);
    }
  }

  private void refuseInsideDataFolder(Storage storage) throws IOException {
    if (storage instanceof FolderStorage(Path root)) {
      Path existing = Stream.iterate(root.toAbsolutePath(), Path::getParent).filter(Files::exists).findFirst()
          .orElseThrow();
      boolean isInside = Stream.iterate(existing.toRealPath(), Objects::nonNull, Path::getParent).anyMatch(folder ->
          Files.exists(folder.resolve(LocalToken.FILE)) || Files.exists(folder.resolve("n1").resolve(LocalToken.FILE)));
      if (isInside) {
        throw inside();
      }
    }
  }

  private CommandFailedException inside() {
    return new CommandFailedException("%s lies inside the cluster, so it would be lost with it; choose another place"
        .formatted(repository.storage()));
  }

  private Created create(RunMark mark) throws IOException, InterruptedException {
    Storage storage = repository.storage();
    try (LocalFile data = storage.newDraft(); LocalFile pieces = storage.newDraft(); LocalFile index = storage.newDraft()) {
      Contents contents = download.repeating(() -> fetch(data, pieces));
      SortedMap<String, Long> sizes = new TreeMap<>();
      long written = copyPieces(pieces, index, mark, sizes) + Files.size(data.path()) + Files.size(index.path());
      Manifest manifest = new Manifest(Manifest.idAt(contents.summary().header().time()), contents.describe(),
          contents.toJson(), written, data.sha256(), index.sha256(), sizes);
      repository.commit(manifest, data, index, mark);
      return new Created(manifest, contents);
    }
  }

  private Contents fetch(LocalFile data, LocalFile pieces) throws IOException {
    try (OutputStream file = data.write(); OutputStream list = pieces.write()) {
      return download.into(file, record -> {
        if (record instanceof SavedRecord.SavedPiece piece) {
          list.write(PieceCopy.recordOf(piece));
        }
      });
    }
  }

  /** Fills {@code sizes} with all packs of the backup, and returns the bytes of the new ones. */
  private long copyPieces(LocalFile pieces, LocalFile draft, RunMark mark, Map<String, Long> sizes)
      throws IOException, InterruptedException {
    try (Stock stock = copiesAll ? Stock.none(repository) : Stock.of(repository, err::println);
        PackWriter packs = mark.newPacks(packBytes, new TerminalContext(err)); IndexWriter index = new IndexWriter(draft)) {
      new PieceCopy(cluster, packs, index).run(pieces, stock, err);
      Map<Pack, Long> written = packs.finish();
      index.packs().forEach(pack ->
          sizes.put(pack.name(), written.containsKey(pack) ? written.get(pack) : stock.sizeOf(pack)));
      return written.values().stream().mapToLong(Long::longValue).sum();
    }
  }
}
