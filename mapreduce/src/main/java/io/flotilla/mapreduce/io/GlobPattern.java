package io.flotilla.mapreduce.io;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Matches whole paths by the rules of the shell. {@code *}, {@code ?} and {@code [a-z]} match within one name, and never the dot that
 * begins a hidden name. Two stars also match across folders, and as a whole name they may match no folder at all. Braces list
 * alternatives or a range. A backslash escapes a special character.
 *
 * <p>A glob is a list of steps. A match follows all ways through them at once, as in Thompson's construction, and takes each step at most
 * once at each position of the path. So it never backtracks, and needs no recursion.
 */
record GlobPattern(List<Step> steps) {
  sealed interface Step {
    record Literal(int codePoint) implements Step {}

    /** One character of a name. */
    record OneOf(IntPredicate members) implements Step {}

    record Star(boolean crossesFolders) implements Step {}

    /** Any number of times a slash and a visible name. */
    record AnyFolders() implements Step {}

    /** A number of this range, with leading zeros up to the width. */
    record Numbers(int first, int last, int width) implements Step {}

    /** Takes no character, and continues with each of these later steps. */
    record Fork(List<Integer> targets) implements Step {}
  }

  private static final int MAX_DIGITS = 9;

  /** Throws a {@link java.util.regex.PatternSyntaxException} if the glob is malformed. */
  static GlobPattern of(String glob) {
    return new GlobPattern(new GlobParser(glob).steps());
  }

  boolean matches(String path) {
    return new Match(path).stepsAtEnd().get(steps.size());
  }

  boolean mayMatchWithin(String folder) {
    return !new Match(folder.endsWith("/") ? folder : folder + "/").stepsAtEnd().isEmpty();
  }

  /** The steps that can begin at each position of one path. The index after the last step stands for the end of the glob. */
  private final class Match {
    private final int[] path;
    private final BitSet[] reached;

    Match(String text) {
      path = text.codePoints().toArray();
      reached = new BitSet[path.length + 1];
      Arrays.setAll(reached, _ -> new BitSet());
    }

    BitSet stepsAtEnd() {
      reached[0].set(0);
      for (int at = 0; at <= path.length; at++) {
        for (int step = reached[at].nextSetBit(0); step >= 0 && step < steps.size(); step = reached[at].nextSetBit(step + 1)) {
          take(step, at);
        }
      }
      return reached[path.length];
    }

    private void take(int step, int at) {
      boolean hasMore = at < path.length;
      switch (steps.get(step)) {
        case Step.Literal(int codePoint) -> reachIf(hasMore && path[at] == codePoint, step + 1, at + 1);
        case Step.OneOf(var members) -> reachIf(isVisibleInName(at) && members.test(path[at]), step + 1, at + 1);
        case Step.Star(boolean crossesFolders) -> {
          reachIf(!beginsHiddenName(at), step + 1, at);
          reachIf(isVisibleInName(at) || (crossesFolders && isSlash(at)), step, at + 1);
        }
        case Step.AnyFolders _ -> {
          reached[at].set(step + 1);
          if (isSlash(at) && isVisibleInName(at + 1)) {
            reached[endOfName(at + 1)].set(step);
          }
        }
        case Step.Numbers numbers -> takeNumbers(numbers, step, at);
        case Step.Fork(var targets) -> targets.forEach(reached[at]::set);
      }
    }

    private void takeNumbers(Step.Numbers numbers, int step, int at) {
      int number = 0;
      for (int digits = 1; digits <= MAX_DIGITS && isDigit(at + digits - 1); digits++) {
        number = number * 10 + path[at + digits - 1] - '0';
        boolean hasWidth = digits == numbers.width() || (digits > numbers.width() && path[at] != '0');
        reachIf(hasWidth && number >= numbers.first() && number <= numbers.last(), step + 1, at + digits);
      }
    }

    private void reachIf(boolean fits, int step, int at) {
      if (fits) {
        reached[at].set(step);
      }
    }

    private int endOfName(int from) {
      int end = from;
      while (end < path.length && !isSlash(end)) {
        end++;
      }
      return end;
    }

    private boolean isVisibleInName(int at) {
      return at < path.length && !isSlash(at) && !beginsHiddenName(at);
    }

    private boolean beginsHiddenName(int at) {
      return at > 0 && at < path.length && path[at] == '.' && isSlash(at - 1);
    }

    private boolean isSlash(int at) {
      return at < path.length && path[at] == '/';
    }

    private boolean isDigit(int at) {
      return at < path.length && path[at] >= '0' && path[at] <= '9';
    }
  }
}
