package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.FolderLevel;

/** Lets a node's database use the kinds of files that the level of its folder allows. */
public final class FolderFormats {
  private FolderFormats() {}

  public static void follow(RocksPersistence persistence, FolderLevel folder) {
    persistence.follow(folder::level);
  }
}
