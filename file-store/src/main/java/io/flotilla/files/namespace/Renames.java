package io.flotilla.files.namespace;

import java.util.Optional;

/** Moves an object, or a whole folder by changing one entry in each tree. Objects keep their versions and times. */
record Renames(Buckets buckets, Versions versions, Settings settings) {
  NamespaceReply rename(NamespaceCommand.Rename rename, Moment now) {
    long from = buckets.folderToChange(rename.source().bucket());
    long to = buckets.folderToChange(rename.target().bucket());
    if (rename.source().isFolder() != rename.target().isFolder()) {
      throw Refusal.INVALID_TARGET.because("%s and %s: both or neither must end with a slash", rename.source(), rename.target());
    }
    checkVersioning(from, to, rename.source());
    buckets.check(rename.source(), rename.ofSource());
    buckets.check(rename.target(), rename.ofTarget());
    if (rename.source().isFolder()) {
      now.room().throwUnlessFolderFits();
      moveFolder(from, rename.source(), to, rename.target());
    } else {
      Version.StoredVersion object = versions.current.find(from, rename.source().key()).orElseThrow(() -> Buckets.missing(rename.source()));
      if (!now.room().takesVersion(versions, to, rename.target().key(), object.info().sizeBytes())) {
        throw now.room().refusal();
      }
      versions.removeCurrent(from, rename.source().key());
      versions.put(to, rename.target().key(), object, now);
    }
    return new NamespaceReply.Done();
  }

  /** A locked version that has another key is as good as lost for the program that wrote it. */
  private void checkVersioning(long from, long to, ObjectName source) {
    if (settings.objectLock(from).isPresent()) {
      throw Refusal.LOCKED.because("nothing can be renamed in a bucket with object lock");
    }
    if (!source.isFolder() || from != to) {
      settings.refuseIfVersioned(from, "the rename of an object");
      settings.refuseIfVersioned(to, "the rename of an object");
    }
  }

  private void moveFolder(long from, ObjectName source, long to, ObjectName target) {
    Names.Folder folder = versions.current.folder(from, source.key()).orElseThrow(() -> Buckets.missing(source));
    Optional<Names.Folder> history = versions.history.keys.folder(from, source.key());
    if (from == to && target.key().startsWith(source.key())) {
      throw Refusal.INVALID_TARGET.because("%s must not lie within %s", target, source);
    }
    buckets.checkNewFolder(target);
    int longestKeyBytes = Math.max(folder.longestKeyBytes(), history.map(Names.Folder::longestKeyBytes).orElse(0));
    if (KeyBytes.of(target.key()).length + longestKeyBytes > ObjectName.MAX_KEY_BYTES) {
      throw Refusal.KEY_TOO_LONG.because("a key that is or was in %s would have more than %s bytes in %s",
          source, ObjectName.MAX_KEY_BYTES, target);
    }
    move(versions.current, folder, from, source, to, target);
    history.ifPresent(old -> move(versions.history.keys, old, from, source, to, target));
    versions.meters.onFolderMoved(source, target);
  }

  private static void move(Names<?> names, Names.Folder folder, long from, ObjectName source, long to, ObjectName target) {
    names.unlink(from, source.key());
    names.link(to, target.key(), folder);
  }
}
