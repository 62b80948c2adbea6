package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The commands of {@code docs/deploy.md}. */
final class Manual {
  private static final Path PAGE = Path.of("docs/deploy.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w*\n(.*?)^```");

  private Manual() {}

  /** The only block of commands that contains this text. */
  static String blockWith(String text) throws IOException {
    List<String> blocks = BLOCK.matcher(Files.readString(PAGE)).results().map(block -> block.group(1)).filter(block -> block.contains(text)).toList();
    assertThat(blocks).as("the blocks with '%s'", text).hasSize(1);
    return blocks.getFirst();
  }

  /** The shell's variables and functions, which later blocks use. */
  static String definitions() throws IOException {
    return Files.readString(PAGE).lines().filter(line -> line.matches("(new=|signed=|fl\\(\\)).*")).collect(Collectors.joining("\n", "", "\n"));
  }
}
