package io.flotilla.simulation.scenario.backup;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.SavedKey;
import io.flotilla.kv.backup.Answer;
import io.flotilla.kv.backup.Backup;
import io.flotilla.simulation.kernel.Kernel;
import java.util.ArrayList;
import java.util.List;

/** Reads a backup as a node does for its file. */
public final class Pages {
  private Pages() {}

  /** Reads all keys, checks their order and revisions, and ends the backup. */
  public static Answer<List<SavedKey>> readAll(Kernel kernel, Backup backup, Runnable beforePage) {
    List<SavedKey> keys = new ArrayList<>();
    while (true) {
      beforePage.run();
      Answer<List<SavedKey>> page = kernel.await(backup.nextPage());
      if (!(page instanceof Answer.Done<List<SavedKey>>(var more)) || more.isEmpty()) {
        kernel.await(backup.end());
        return page instanceof Answer.Done ? new Answer.Done<>(keys) : page;
      }
      for (SavedKey saved : more) {
        require(keys.isEmpty() || keys.getLast().key().compareTo(saved.key()) < 0, Witnesses.LAW, "%s is out of order", saved.key());
        require(saved.revision() <= backup.revision(), Witnesses.LAW, "%s is newer than the backup", saved.key());
        keys.add(saved);
      }
    }
  }

  public static <T> T valueOf(Answer<T> answer) {
    require(answer instanceof Answer.Done, "Progress", "a step has failed: %s", answer);
    return ((Answer.Done<T>) answer).value();
  }
}
