package io.flotilla.backup.create;

import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.repository.IndexWriter;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Pack;
import io.flotilla.backup.repository.PackWriter;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.RunMark;
import io.flotilla.backup.repository.Stock;
import io.flotilla.backup.repository.Storage;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds one backup to a repository. With {@code copiesAll}, it uses no pack that is already there. */
record RepositoryCreate(Repository repository, Download download, boolean copiesAll, int packBytes, CommandContext context) {
  NewBackup.Created run(String clusterId, NewBackup.PlaceCheck check) throws IOException, InterruptedException {
    repository.requireUsableBy(clusterId);
    try (RunMark mark = RunMark.ofCreate(repository.storage(), context.randomLong())) {
      check.run(mark.name());
      repository.claim(clusterId);
      List<String> earlier = repository.ids();
      NewBackup.Created created = create(mark);
      requireNewest(created.manifest().id(), earlier);
      return created;
    }
  }

  /** The backup stays, because it has the newest data whichever clock was wrong. */
  private static void requireNewest(String id, List<String> earlier) {
    if (!earlier.isEmpty() && earlier.getLast().compareTo(id) > 0) {
      throw new CommandFailedException(("backup %s is stored, but the earlier backup %s has a later time, so it passes for the newest. "
          + "If the node's clock is wrong, correct it. Otherwise discard the earlier backup by deleting %s")
          .formatted(id, earlier.getLast(), Manifest.nameOf(earlier.getLast())));
    }
  }

  private NewBackup.Created create(RunMark mark) throws IOException, InterruptedException {
    Storage storage = repository.storage();
    try (LocalFile data = storage.newDraft(); LocalFile pieces = storage.newDraft(); LocalFile index = storage.newDraft()) {
      Contents contents = download.repeating(() -> fetch(data, pieces));
      SortedMap<String, Long> sizes = new TreeMap<>();
      long written = copyPieces(pieces, index, mark, sizes) + Files.size(data.path()) + Files.size(index.path());
      Manifest manifest = new Manifest(Manifest.idAt(contents.summary().header().time()), contents.describe(),
          contents.toJson(), written, data.sha256(), index.sha256(), sizes);
      repository.commit(manifest, data, index, mark);
      return new NewBackup.Created(manifest, contents);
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
    try (Stock stock = copiesAll ? Stock.none(repository) : Stock.of(repository, context::say);
        PackWriter packs = mark.newPacks(packBytes, context); IndexWriter index = new IndexWriter(draft)) {
      new PieceCopy(download.cluster(), packs, index, context).run(pieces, stock);
      Map<Pack, Long> written = packs.finish();
      index.packs().forEach(pack ->
          sizes.put(pack.name(), written.containsKey(pack) ? written.get(pack) : stock.sizeOf(pack)));
      return written.values().stream().mapToLong(Long::longValue).sum();
    }
  }
}
