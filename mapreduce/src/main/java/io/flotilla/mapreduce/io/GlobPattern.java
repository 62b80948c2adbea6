package io.flotilla.mapreduce.io;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Translates a glob into a regular expression for whole paths, by the rules of the shell. {@code *}, {@code ?} and
 * {@code [a-z]} match within one name, and never the dot that begins a hidden name. Two stars also match across folders, and as
 * a whole name they may match no folder at all. Braces list alternatives or a range. A backslash escapes a special character.
 */
final class GlobPattern {
  /** Holds unless the next character is the dot that begins a hidden name. */
  private static final String VISIBLE = "(?!(?<=/)\\.)";
  private static final Pattern RANGE = Pattern.compile("\\{(\\d{1,9})\\.\\.(\\d{1,9})}");
  private static final Pattern NAMED_CLASS =
      Pattern.compile("\\[:(alnum|alpha|blank|cntrl|digit|graph|lower|print|punct|space|upper|xdigit):]");
  private static final int MAX_RANGE = 10_000;

  private final String glob;
  private final StringBuilder regex = new StringBuilder();
  private int at;
  private int openBraces;

  private GlobPattern(String glob) {
    this.glob = glob;
  }

  /** Throws a {@link PatternSyntaxException} if the glob is malformed. */
  static Pattern of(String glob) {
    return Pattern.compile(new GlobPattern(glob).translate(), Pattern.DOTALL | Pattern.UNICODE_CHARACTER_CLASS);
  }

  private String translate() {
    while (at < glob.length()) {
      regex.append(nextPart());
    }
    require(openBraces == 0, "a { has no }");
    return regex.toString();
  }

  private String nextPart() {
    if (take("/**/")) {
      at--; // The last slash may begin another such name.
      return "(?:/[^./][^/]*+)*";
    }
    if (take("**")) {
      return VISIBLE + "[^/]*(?:/(?!\\.)[^/]*)*";
    }
    Matcher range = RANGE.matcher(glob).region(at, glob.length());
    if (range.lookingAt()) {
      at = range.end();
      return numbers(range.group(1), range.group(2));
    }
    int next = nextCodePoint();
    return switch (next) {
      case '*' -> VISIBLE + "[^/]*";
      case '?' -> VISIBLE + "[^/]";
      case '[' -> VISIBLE + "(?!/)" + characterClass();
      case '\\' -> literal(nextCodePoint());
      case '{', ',', '}' -> braces(next);
      default -> literal(next);
    };
  }

  private String braces(int next) {
    if (next == '{') {
      openBraces++;
      return "(?:";
    }
    if (openBraces == 0) {
      return literal(next);
    }
    openBraces -= next == '}' ? 1 : 0;
    return next == '}' ? ")" : "|";
  }

  /** As in the shell, a leading zero gives all numbers the same width. */
  private String numbers(String one, String other) {
    int first = Math.min(Integer.parseInt(one), Integer.parseInt(other));
    int last = Math.max(Integer.parseInt(one), Integer.parseInt(other));
    require(last - first < MAX_RANGE, "a range must have at most %d numbers".formatted(MAX_RANGE));
    int width = one.matches("0.+") || other.matches("0.+") ? Math.max(one.length(), other.length()) : 1;
    return IntStream.rangeClosed(first, last).mapToObj(Integer::toString)
        .map(digits -> "0".repeat(Math.max(0, width - digits.length())) + digits).collect(Collectors.joining("|", "(?:", ")"));
  }

  /** A {@code ]} in the first place is a member, and so is a hyphen in the first or the last place. */
  private String characterClass() {
    StringBuilder members = new StringBuilder(take("!") || take("^") ? "[^" : "[");
    do {
      require(at < glob.length(), "a [ has no ]");
      Matcher named = NAMED_CLASS.matcher(glob).region(at, glob.length());
      if (named.lookingAt()) {
        at = named.end();
        members.append("\\p{Is").append(named.group(1)).append('}');
      } else {
        members.append(member());
        if (!glob.startsWith("-]", at) && take("-")) {
          members.append('-').append(member());
        }
      }
    } while (!take("]"));
    return members.append(']').toString();
  }

  private String member() {
    int next = nextCodePoint();
    return literal(next == '\\' ? nextCodePoint() : next);
  }

  private static String literal(int codePoint) {
    return "\\x{" + Integer.toHexString(codePoint) + "}";
  }

  private boolean take(String text) {
    boolean follows = glob.startsWith(text, at);
    at += follows ? text.length() : 0;
    return follows;
  }

  private int nextCodePoint() {
    require(at < glob.length(), "it ends too early");
    int codePoint = glob.codePointAt(at);
    at += Character.charCount(codePoint);
    return codePoint;
  }

  private void require(boolean holds, String rule) {
    if (!holds) {
      throw new PatternSyntaxException(rule, glob, at);
    }
  }
}
