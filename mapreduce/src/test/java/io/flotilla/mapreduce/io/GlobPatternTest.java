package io.flotilla.mapreduce.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class GlobPatternTest {
  /** A piece of a glob, and the regular expression with its meaning. */
  private record Piece(String glob, String regex) {}

  private static final String VISIBLE = "(?!(?<=/)\\.)";
  /** Each star is followed by another character, so that two pieces never form a third. */
  private static final List<Piece> PIECES = List.of(new Piece("a", "a"), new Piece("1", "1"), new Piece("/a", "/a"), new Piece("/\\.", "/\\."),
      new Piece("\\*", "\\*"), new Piece("🐟", "🐟"), new Piece("?", VISIBLE + "[^/]"), new Piece("*{}", VISIBLE + "[^/]*"),
      new Piece("/*{}", "/" + VISIBLE + "[^/]*"), new Piece("**{}", VISIBLE + "[^/]*(?:/(?!\\.)[^/]*)*"), new Piece("/**/{}", "(?:/[^./][^/]*)*/"),
      new Piece("[!a]", VISIBLE + "[^a/]"), new Piece("[.-1]", VISIBLE + "[.01]"), new Piece("[[:alpha:]]", "a"),
      new Piece("{0..10}", "(?:[0-9]|10)"), new Piece("{11..01}", "(?:0[1-9]|10|11)"));
  private static final List<String> LETTERS = List.of("a", "a", "0", "1", "/", "/", ".", "*", "🐟");

  private final Random random = new Random(1);

  private Piece anyGlob(int depth) {
    StringBuilder glob = new StringBuilder();
    StringBuilder regex = new StringBuilder();
    for (int left = random.nextInt(4); left > 0; left--) {
      Piece next = depth > 0 && random.nextInt(4) == 0 ? either(anyGlob(depth - 1), anyGlob(depth - 1)) : PIECES.get(random.nextInt(PIECES.size()));
      glob.append(next.glob());
      regex.append(next.regex());
    }
    return new Piece(glob.toString(), regex.toString());
  }

  private static Piece either(Piece one, Piece other) {
    return new Piece("{%s,%s}".formatted(one.glob(), other.glob()), "(?:%s|%s)".formatted(one.regex(), other.regex()));
  }

  /** The JDK's regular expressions are the slow and obvious version. */
  @Test
  void aRandomGlobMatchesLikeItsRegularExpression() {
    int matches = 0;
    for (int run = 0; run < 3_000; run++) {
      Piece piece = anyGlob(2);
      GlobPattern glob = GlobPattern.of("/{}" + piece.glob());
      Pattern regex = Pattern.compile("/" + piece.regex());
      for (int tries = 0; tries < 50; tries++) {
        String path = random.ints(random.nextInt(6), 0, LETTERS.size()).mapToObj(LETTERS::get).collect(Collectors.joining("", "/", ""));
        assertThat(glob.matches(path)).as("%s on %s", piece.glob(), path).isEqualTo(regex.matcher(path).matches());
        if (glob.matches(path)) {
          matches++;
          assertThat(glob.mayMatchWithin(path.substring(0, path.lastIndexOf('/') + 1))).as("%s above %s", piece.glob(), path).isTrue();
        }
      }
    }
    assertThat(matches).isGreaterThan(5_000);
  }

  @Test
  void theStackDoesNotGrowWithTheGlobOrThePath() {
    assertThat(GlobPattern.of("/" + "{".repeat(50_000) + "a" + "}".repeat(50_000)).matches("/a")).isTrue();
    assertThat(GlobPattern.of("/[" + "b".repeat(50_000) + "a]").matches("/a")).isTrue();
    assertThat(GlobPattern.of("/**/**b").matches("/a".repeat(50_000))).isFalse();
  }

  @Test
  void aFolderThatNoMatchCanBeInIsKnown() {
    assertThat(GlobPattern.of("/in/{a,b}/*").mayMatchWithin("/in/c")).isFalse();
  }
}
