package io.flotilla.simulation.mutant;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the mutants that {@code -Dmutants} asks for. */
final class Selection {
  private static final String CHANGED = "changed";

  private Selection() {}

  /**
   * Returns the chosen mutants.
   *
   * @param choice names with commas between them, or {@code changed} for the mutants whose source or own file differs from {@code HEAD}
   */
  static List<Mutant> of(String choice, List<Mutant> all, Path repository) throws InterruptedException {
    if (choice.equals(CHANGED)) {
      Set<String> changed = changedFiles(repository);
      return all.stream().filter(mutant -> changed.contains(mutant.source()) || changed.contains(mutant.file())).toList();
    }
    return Stream.of(choice.split(",", -1)).map(String::strip).distinct().map(name -> named(name, all)).toList();
  }

  private static Mutant named(String name, List<Mutant> all) {
    return all.stream().filter(mutant -> mutant.name().equals(name)).findFirst().orElseThrow(
        () -> new IllegalArgumentException("-Dmutants: \"%s\" must be the name of a file below %s, without \"%s\""
            .formatted(name, Mutant.FOLDER, Mutant.ENDING)));
  }

  private static Set<String> changedFiles(Path repository) throws InterruptedException {
    try {
      git(repository, "rev-parse", "--verify", "HEAD");
      Set<String> files = new HashSet<>(git(repository, "diff", "--name-only", "--relative", "HEAD"));
      files.addAll(git(repository, "ls-files", "--others", "--exclude-standard"));
      return files;
    } catch (IOException e) {
      throw new IllegalArgumentException(("-Dmutants=changed needs git and a commit to compare %s with (%s). "
          + "Name the mutants instead (-Dmutants=a,b), or play all with mvn verify -Pfull").formatted(repository, e.getMessage()), e);
    }
  }

  private static List<String> git(Path repository, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(List.of(arguments));
    Process git = new ProcessBuilder(command).directory(repository.toFile()).redirectErrorStream(true).start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (git.waitFor() != 0) {
      throw new IOException(output.strip());
    }
    return output.lines().toList();
  }
}
