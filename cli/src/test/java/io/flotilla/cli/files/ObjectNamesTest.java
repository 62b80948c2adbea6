package io.flotilla.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.TypeConversionException;

/** Random keys as URLs and as paths. */
class ObjectNamesTest {
  private static final List<String> PIECES =
      List.of("/", "/", ".", "..", "abc", "link", "%2F", "?", "#", "+", " ", "*", "~", "\\", "\n", "\0", "\033", "ü", "😀");
  private final Random random = new Random(1);

  @Test
  void aKeySurvivesParsingAndEncoding() {
    for (String key : randomTexts()) {
      S3Url url = S3Url.parse("s3://docs/" + key);
      assertThat(url).isEqualTo(new S3Url("docs", key));
      assertThat(URI.create(url.path()).getPath()).isEqualTo("/docs/" + key);
      assertThat(url.toString()).doesNotContainPattern("\\p{Cntrl}");
    }
  }

  @Test
  void aBucketIsRefusedOrNeedsNoEncoding() {
    for (String text : randomTexts()) {
      try {
        assertThat(S3Url.parse("s3://" + text).bucket()).isEqualTo(text.split("/", 2)[0]).matches("[a-z][a-z.]+[a-z]");
      } catch (TypeConversionException refused) {
        assertThat(refused).hasMessageContaining("must be s3://BUCKET");
      }
    }
  }

  @Test
  void noKeyLeadsOutOfTheTargetFolder(@TempDir Path root, @TempDir Path outside) throws IOException {
    Files.createSymbolicLink(root.resolve("link"), outside);
    int accepted = 0;
    for (String text : randomTexts()) {
      String key = text.replaceAll("\\P{ASCII}", "x"); // Other file names depend on the locale of the test's JVM.
      try {
        assertThat(new TargetFolder(root).placeOf(key).normalize()).hasToString(root + "/" + key);
        assertThat(key).doesNotStartWith("link/");
        accepted++;
      } catch (FileSystemException refused) {
        assertThat(refused.getFile()).isEqualTo(key);
      }
    }
    assertThat(accepted).isGreaterThan(1_000);
  }

  private List<String> randomTexts() {
    return Stream.generate(() -> random.ints(random.nextInt(1, 7), 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining()))
        .limit(3_000).toList();
  }
}
