package io.flotilla.backup.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.backup.age.Encryption;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.create.NewBackup;
import io.flotilla.backup.testing.FakeFileNode;
import io.flotilla.work.CommandContext;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup has the time of one node's clock. If that is wrong, no older backup silently passes for the newest. */
class WrongClockTest {
  /** A command on a machine whose clock shows this time. */
  private record Machine(Instant now) implements CommandContext {
    static Machine at(String time) {
      return new Machine(Instant.parse(time));
    }

    @Override
    public void say(String sentence) {}
  }

  private final FakeFileNode node = new FakeFileNode();
  private Repository repository;

  @TempDir
  private Path folder;

  @BeforeEach
  void start() {
    node.write(0, 20);
    repository = new Repository(new FolderStorage(folder.resolve("repository")));
  }

  @Test
  void aBackupFromTheFutureIsNotStored() throws Exception {
    NewBackup backup = backupFrom(Machine.at("1970-01-01T23:44:59Z"));
    String reason = "the node's clock shows 1970-01-02T00:00:00Z, but this machine's shows 1970-01-01T23:44:59Z";

    assertThatThrownBy(() -> intoRepository(backup, 2)).hasMessageStartingWith(reason);
    assertThat(repository.ids()).isEmpty();
    setDayOfJanuary(2);
    assertThatThrownBy(() -> backup.intoFile(folder.resolve("one.gz"), Encryption.NONE)).hasMessageStartingWith(reason);
    assertThat(folder).isDirectoryNotContaining("glob:**.{gz,partial}");
    setDayOfJanuary(2);
    assertThatThrownBy(() -> backup.intoStream(OutputStream.nullOutputStream(), Encryption.NONE)).hasMessageStartingWith(reason);
  }

  @Test
  void clocksMayDifferByAQuarterOfAnHour() throws Exception {
    intoRepository(backupFrom(Machine.at("1970-01-01T23:45:00Z")), 2);

    assertThat(repository.ids()).containsExactly("19700102T000000000Z");
  }

  @Test
  void aBackupThatIsDatedBeforeAnEarlierOneIsStoredButFails() throws Exception {
    NewBackup backup = backupFrom(Machine.at("1970-01-05T00:00:00Z"));
    intoRepository(backup, 5);

    assertThatThrownBy(() -> intoRepository(backup, 3))
        .hasMessageStartingWith("backup 19700103T000000000Z is stored, but the earlier backup 19700105T000000000Z has a later time");
    assertThat(repository.ids()).containsExactly("19700103T000000000Z", "19700105T000000000Z");
  }

  @Test
  void aBackupFromTheFutureDisplacesNoOtherInAPrune() throws Exception {
    NewBackup backup = backupFrom(Machine.at("1970-01-20T00:00:00Z"));
    for (int day : new int[] {2, 3, 4, 20}) {
      node.without = day == 4 ? List.of(Parts.FILES) : List.of();
      intoRepository(backup, day);
    }

    new Pruning(repository, new Retention(1, 0, 0, 0), Machine.at("1970-01-04T00:00:00Z")).run();

    assertThat(repository.ids()).as("the newest with files, the newest, and the one from the future")
        .containsExactly("19700103T000000000Z", "19700104T000000000Z", "19700120T000000000Z");
  }

  private NewBackup backupFrom(Machine machine) throws IOException {
    return new NewBackup(node, new NewBackup.Options(Set.of(), false, false), machine);
  }

  private void intoRepository(NewBackup backup, int dayOfJanuary) throws IOException, InterruptedException {
    setDayOfJanuary(dayOfJanuary);
    backup.intoRepository(repository, false, PackWriter.PACK_BYTES, _ -> { });
  }

  private void setDayOfJanuary(int day) {
    node.days.set(day - 2);
  }
}
