package io.flotilla.files.namespace;

/** Gives buckets, folders and the histories of keys their ids. None is used twice. */
final class FolderIds {
  long last;

  long next() {
    return ++last;
  }
}
