package io.flotilla.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SelectionTest {
  private static final Mutant A = mutant("a", "A.java");
  private static final Mutant B = mutant("b", "B.java");
  private static final Mutant C = mutant("c", "B.java");
  private static final List<Mutant> ALL = List.of(A, B, C);

  @TempDir
  private Path repository;

  @Test
  void namesChooseMutants() throws InterruptedException {
    assertThat(Selection.of("c, a,c", ALL, repository)).containsExactly(C, A);
  }

  @Test
  void anUnknownNameIsRefused() {
    assertThatIllegalArgumentException().isThrownBy(() -> Selection.of("a,d", ALL, repository))
        .withMessageContainingAll("\"d\"", Mutant.FOLDER);
  }

  @Test
  void aMutantIsChangedIfItsSourceOrItsOwnFileDiffersFromHead() throws IOException, InterruptedException {
    write(A.source(), "old");
    write(B.source(), "old");
    git("init");
    git("add", ".");
    git("-c", "user.name=test", "-c", "user.email=test@localhost", "-c", "commit.gpgsign=false", "commit", "-m", "First");
    assertThat(Selection.of("changed", ALL, repository)).isEmpty();

    write(A.source(), "new");
    write(C.file(), "new");

    assertThat(Selection.of("changed", ALL, repository)).containsExactly(A, C);
  }

  @Test
  void withoutACommitTheMessageSaysWhatToDoInstead() throws InterruptedException {
    git("init");

    assertThatIllegalArgumentException().isThrownBy(() -> Selection.of("changed", ALL, repository))
        .withMessageContainingAll("needs git and a commit", "-Dmutants=a,b");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(repository.resolve(file).getParent());
    Files.writeString(repository.resolve(file), text);
  }

  private void git(String... arguments) throws InterruptedException {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(List.of(arguments));
    ProcessBuilder git = new ProcessBuilder(command).directory(repository.toFile());
    // In a git hook, these variables would direct the command to the project's own repository.
    git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    try {
      assertThat(git.start().waitFor()).as("%s", command).isZero();
    } catch (IOException _) {
      abort("needs git");
    }
  }

  private static Mutant mutant(String name, String source) {
    return new Mutant("store", name, "", source, "", "", "", Set.of(), 1, 1, Optional.empty());
  }
}
