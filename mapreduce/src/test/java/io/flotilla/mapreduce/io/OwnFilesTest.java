package io.flotilla.mapreduce.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node deletes only what it has made. */
class OwnFilesTest {
  private static final AttemptId ATTEMPT = new AttemptId(new TaskId("job-1", TaskId.Phase.MAP, 0), 1);

  @TempDir
  private Path folder;

  private static Path write(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "content");
  }

  @Test
  void aStartClearsOnlyTheNodesOwnAttempts() throws IOException {
    WorkFolder own = WorkFolder.within(folder, "n1", Path.of("/data/a"));
    List<Path> others = List.of(write(folder.resolve("thesis.txt")), write(folder.resolve("job-1/m-00000-1/notes")),
        write(own.root().resolve("job-2/notes")), write(WorkFolder.within(folder, "n1", Path.of("/data/b")).mapOutput(ATTEMPT)));
    write(own.mapOutput(ATTEMPT));

    own.clear();

    assertThat(own.root().resolve("job-1")).doesNotExist();
    assertThat(others).allMatch(Files::exists);
  }

  @Test
  void aFailedJobLeavesWhatOthersHavePutIntoItsOutput() throws Exception {
    OutputFolder output = new OutputFolder(folder.resolve("out"));
    output.prepare("job-1");
    write(output.part(new TaskId("job-1", TaskId.Phase.REDUCE, 0)));
    Path notes = write(folder.resolve("out/notes.txt"));

    output.abort("job-1");

    assertThat(output.path().toFile().list()).containsExactly(notes.getFileName().toString());
  }
}
