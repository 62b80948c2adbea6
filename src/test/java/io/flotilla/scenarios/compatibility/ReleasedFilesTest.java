package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Keeps what is released from being edited or recorded again. Otherwise that would be the easiest way to pass a check.
 */
class ReleasedFilesTest {
  @ParameterizedTest
  @CsvSource({
      "1, formats.txt, 182f574ec27c6ea9",
      "1, api.txt, db4321b050073584",
      "1, commands.txt, 9fc66c72a828f1db",
      "2, formats.txt, 800f232c722b721b",
      "2, api.txt, b55ef00704017e2a",
      "2, commands.txt, c89fadb675de1ca9",
      "3, formats.txt, 5c67e0200858b311",
      "3, api.txt, 56aca49567327059",
      "3, commands.txt, 3c2b6c3a8170da26",
      "4, formats.txt, 5118ec83eb591466",
      "4, api.txt, e3b0c44298fc1c14",
      "4, commands.txt, 73a471e746774fb0",
      "5, formats.txt, d14d7cc383a134a8",
      "5, api.txt, c793d1fa2945d965",
      "5, commands.txt, 8dd25479be4872bc",
      "6, formats.txt, 35e50ad48ec71a2d",
      "6, api.txt, 7b735a55aee09703",
      "6, commands.txt, 66648345f5e27957",
      "7, formats.txt, 6518a0c54c5c4ab8",
      "7, api.txt, e3b0c44298fc1c14",
      "7, commands.txt, d1a06f0839584012"})
  void theLinesOfAReleasedLevelAreUnchanged(int level, String name, String digest) throws IOException {
    String lines = new Ledger(Levels.FOLDER.resolve(name)).lines().stream().filter(line -> line.level() == level)
        .map(line -> line + "\n").collect(joining());
    assertThat(Digest.of(lines.getBytes(UTF_8)))
        .as("The lines of level %d in %s stay, unless the changelog has the step for a break. Restore them, and change the code instead", level, name)
        .isEqualTo(digest);
  }

  @ParameterizedTest
  @CsvSource({
      "1, data.zip, 83e21cb67d34b92e",
      "1, data-answers.jsonl, 9eb91edcc767ec6c",
      "1, exchanges.jsonl, 0d745d43f7d9fde1",
      "2, backup.gz, 5be14fb7bf553561",
      "2, data-answers.jsonl, a6a3f7acc433285f",
      "2, data.zip, 81ccc63e0ce241b3",
      "2, exchanges.jsonl, febfa973ad41a353",
      "2, machine.zip, 2752d57071eb8bd0",
      "3, backup.gz, 5b6443bc92cb06d7",
      "3, backups.zip, 627f6538c71d5bbf",
      "3, data-answers.jsonl, 164bf4c4253dba24",
      "3, data.zip, 2a38744aaae0b79d",
      "3, exchanges.jsonl, a7a8a09f7ef1a93a",
      "3, machine.zip, 4c28a67bdff43a54",
      "4, backup.gz, 73cc6a7caa7e60b8",
      "4, backups.zip, ed74f5318536c628",
      "4, data-answers.jsonl, 34095a058a664b68",
      "4, data.zip, b753ec415d7fde48",
      "4, encrypted.zip, c6c07ad7ec558ba8",
      "4, exchanges.jsonl, 8c8b71942bbba0c4",
      "4, machine.zip, 4bde767aad85a523",
      "5, backup.gz, 906ddb30310993d6",
      "5, backups.zip, 2a15d57744cdb5ee",
      "5, data-answers.jsonl, ee8702f214d4838e",
      "5, data.zip, 9ec83ac08cca6e18",
      "5, encrypted.zip, 7870b68197ad0bb7",
      "5, exchanges.jsonl, e8b4f1810ed2e3d3",
      "5, machine.zip, 44a6899520fb7df1",
      "6, backup.gz, 4108eb470c59b00f",
      "6, backups.zip, e69689bbe52ce6ed",
      "6, data-answers.jsonl, dafce14d48c8bea4",
      "6, data.zip, 5983509419ef753f",
      "6, encrypted.zip, e4936bb573a2d06a",
      "6, exchanges.jsonl, 65b2f5e8b258367b",
      "6, machine.zip, 86c6d7fa17af1b6c",
      "6, quarantine.zip, 9b1edc52ae1485f6",
      "7, application.conf, 14891c045849b8bb",
      "7, backup.gz, d2fd87752626c287",
      "7, backups.zip, 3e7eebb7c0e6a629",
      "7, data-answers.jsonl, 8682938d76fe8df2",
      "7, data.zip, 3eae221e46cb327f",
      "7, encrypted.zip, 3756b923628addae",
      "7, examples.zip, 976c7b66a4123ff6",
      "7, exchanges.jsonl, 1a9e79a68cca9193",
      "7, machine.zip, 061b4d7b3c13b61d",
      "7, quarantine.zip, 689b9e47fff54d87"})
  void theFilesOfAReleasedLevelAreUnchanged(int level, String name, String digest) throws IOException {
    assertThat(Digest.of(Files.readAllBytes(Levels.file(level, name))))
        .as("%s is never recorded again. Restore it, and change the code instead", Levels.file(level, name))
        .isEqualTo(digest);
  }
}
