package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.io.GlobPattern.Step;
import io.flotilla.mapreduce.job.GlobLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Reads a glob into the steps of a {@link GlobPattern}. */
final class GlobParser {
  private static final Pattern NAMED_CLASS =
      Pattern.compile("\\[:(alnum|alpha|blank|cntrl|digit|graph|lower|print|punct|space|upper|xdigit):]");

  /** The targets of the forks of an open brace: the first step of each alternative, and the step after the closing brace. */
  private record Braces(List<Integer> alternatives, List<Integer> end) {}

  private final String glob;
  private final List<Step> steps = new ArrayList<>();
  private final Deque<Braces> openBraces = new ArrayDeque<>();
  private int at;

  GlobParser(String glob) {
    this.glob = glob;
  }

  /** Throws a {@link PatternSyntaxException} if the glob is malformed. */
  List<Step> steps() {
    while (at < glob.length()) {
      steps.add(nextStep());
    }
    require(openBraces.isEmpty(), "a { has no }");
    return steps;
  }

  private Step nextStep() {
    if (take("/**/")) {
      at--; // The last slash may begin another such name.
      return new Step.AnyFolders();
    }
    if (take("**")) {
      return new Step.Star(true);
    }
    Matcher range = GlobLimits.RANGE.matcher(glob).region(at, glob.length());
    if (range.lookingAt()) {
      at = range.end();
      return numbers(range.group(1), range.group(2));
    }
    int next = nextCodePoint();
    return switch (next) {
      case '*' -> new Step.Star(false);
      case '?' -> new Step.OneOf(_ -> true);
      case '[' -> new Step.OneOf(characterClass());
      case '\\' -> new Step.Literal(nextCodePoint());
      case '{' -> beginAlternatives();
      case ',', '}' -> openBraces.isEmpty() ? new Step.Literal(next) : endAlternative(next == '}');
      default -> new Step.Literal(next);
    };
  }

  private Step beginAlternatives() {
    openBraces.push(new Braces(new ArrayList<>(List.of(steps.size() + 1)), new ArrayList<>()));
    return new Step.Fork(openBraces.element().alternatives());
  }

  private Step endAlternative(boolean isLast) {
    Braces braces = isLast ? openBraces.pop() : openBraces.element();
    (isLast ? braces.end() : braces.alternatives()).add(steps.size() + 1);
    return new Step.Fork(braces.end());
  }

  /** As in the shell, a leading zero gives all numbers the same width. */
  private static Step numbers(String one, String other) {
    int first = Math.min(Integer.parseInt(one), Integer.parseInt(other));
    int last = Math.max(Integer.parseInt(one), Integer.parseInt(other));
    return new Step.Numbers(first, last, one.matches("0.+") || other.matches("0.+") ? Math.max(one.length(), other.length()) : 1);
  }

  /** A {@code ]} in the first place is a member, and so is a hyphen in the first or the last place. */
  private IntPredicate characterClass() {
    boolean isNegated = take("!") || take("^");
    List<IntPredicate> parts = new ArrayList<>();
    do {
      require(at < glob.length(), "a [ has no ]");
      parts.add(nextMembers());
    } while (!take("]"));
    return codePoint -> parts.stream().anyMatch(part -> part.test(codePoint)) != isNegated;
  }

  private IntPredicate nextMembers() {
    Matcher named = NAMED_CLASS.matcher(glob).region(at, glob.length());
    if (named.lookingAt()) {
      at = named.end();
      Pattern members = Pattern.compile("\\p{Is" + named.group(1) + "}", Pattern.UNICODE_CHARACTER_CLASS);
      return codePoint -> members.matcher(Character.toString(codePoint)).matches();
    }
    int first = member();
    int last = !glob.startsWith("-]", at) && take("-") ? member() : first;
    require(first <= last, "a range of characters must ascend");
    return codePoint -> codePoint >= first && codePoint <= last;
  }

  private int member() {
    int next = nextCodePoint();
    return next == '\\' ? nextCodePoint() : next;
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
