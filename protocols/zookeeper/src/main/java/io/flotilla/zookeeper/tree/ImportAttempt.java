package io.flotilla.zookeeper.tree;

/**
 * The latest attempt to import a tree.
 *
 * @param number counts the attempts. 0 before the first
 * @param token identifies a repeated {@link TreeCommand.BeginImport}
 * @param highestZxid of the loaded znodes
 */
public record ImportAttempt(long number, long token, ImportPhase phase, Tally loaded, long highestZxid) {
  static final ImportAttempt NONE = new ImportAttempt(0, 0, ImportPhase.GIVEN_UP, Tally.EMPTY, 0);

  public enum ImportPhase { LOADING, FINISHED, GIVEN_UP }

  public boolean isLoading() {
    return phase == ImportPhase.LOADING;
  }

  ImportAttempt withPhase(ImportPhase next) {
    return new ImportAttempt(number, token, next, loaded, highestZxid);
  }

  ImportAttempt plus(SavedZnode znode) {
    return new ImportAttempt(number, token, phase, loaded.plus(znode), znode.zxids().reduce(highestZxid, Math::max));
  }
}
