package io.flotilla.files.namespace;

/** Moves an object, or a whole folder by changing one entry. Objects keep their versions and times. */
record Renames(Names names, Chunks chunks, Buckets buckets) {

  TableReply rename(TableCommand.Rename rename, Moment now) {
    long from = buckets.folderToChange(rename.source().bucket());
    long to = buckets.folderToChange(rename.target().bucket());
    if (rename.source().isFolder() != rename.target().isFolder()) {
      throw Refusal.INVALID_TARGET.because("%s and %s: both or neither must end with a slash", rename.source(), rename.target());
    }
    buckets.check(rename.source(), rename.ofSource());
    buckets.check(rename.target(), rename.ofTarget());
    if (rename.source().isFolder()) {
      moveFolder(from, rename.source(), to, rename.target());
    } else {
      StoredObject object = names.remove(from, rename.source().key()).orElseThrow(() -> Buckets.missing(rename.source()));
      names.put(to, rename.target().key(), object).ifPresent(former -> chunks.unname(former.pieces(), now));
    }
    return new TableReply.Done();
  }

  private void moveFolder(long from, ObjectName source, long to, ObjectName target) {
    Names.Folder folder = names.folder(from, source.key()).orElseThrow(() -> Buckets.missing(source));
    if (from == to && target.key().startsWith(source.key())) {
      throw Refusal.INVALID_TARGET.because("%s must not lie within %s", target, source);
    }
    buckets.checkNewFolder(target);
    if (KeyBytes.of(target.key()).length + folder.longestKeyBytes() > ObjectName.MAX_KEY_BYTES) {
      throw Refusal.KEY_TOO_LONG.because("a key that is or was in %s would have more than %s bytes in %s",
          source, ObjectName.MAX_KEY_BYTES, target);
    }
    names.unlink(from, source.key());
    names.link(to, target.key(), folder);
  }
}
