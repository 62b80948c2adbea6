package io.flotilla.zookeeper.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PathsTest {
  private static final String ALLOWED = "//..a \u00a0\ud7ff\uf900\uffef";
  private static final String FORBIDDEN = "\0\u001f\u007f\u009f\ud800\uf8ff\ufff0";

  @Test
  void validPathsAreThoseOfTheObviousRuleAndSurviveTheirKeys() {
    Random random = new Random(1);
    int valid = 0;
    for (int i = 0; i < 50_000; i++) {
      String path = randomPath(random);
      assertThat(Paths.isValid(path)).as(path).isEqualTo(isObviouslyValid(path));
      if (Paths.isValid(path)) {
        valid++;
        assertThat(Paths.pathOf(Paths.keyOf(path))).isEqualTo(path);
        assertThat(Paths.keyOf(path.equals("/") ? "/a" : path)).startsWith(Paths.childPrefixOf(Paths.parentOf(path)));
      }
    }
    assertThat(valid).isBetween(5_000, 45_000);
  }

  private static String randomPath(Random random) {
    StringBuilder path = new StringBuilder(random.nextInt(10) == 0 ? "" : "/");
    for (int length = random.nextInt(7); length > 0; length--) {
      String characters = random.nextInt(20) == 0 ? FORBIDDEN : ALLOWED;
      path.append(characters.charAt(random.nextInt(characters.length())));
    }
    return path.toString();
  }

  private static boolean isObviouslyValid(String path) {
    if (!path.startsWith("/") || path.chars().anyMatch(character -> FORBIDDEN.indexOf(character) >= 0)) {
      return false;
    }
    return path.equals("/") || Arrays.stream(path.substring(1).split("/", -1)).noneMatch(Set.of("", ".", "..")::contains);
  }
}
