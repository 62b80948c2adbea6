package io.flotilla.mapreduce.builtin;

import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.api.Codec;
import io.flotilla.mapreduce.api.Codecs;
import io.flotilla.mapreduce.api.InputFormat;
import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.api.Mapper;
import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.api.Reducer;
import java.text.Normalizer;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Finds the lines that match a regular expression (§2.3 of the paper). Writes {@code file:byteoffset<TAB>line}.
 * An accent matches whether it is a part of its letter or a combining mark.
 */
public final class Grep implements Job<Long, Bytes, String, Bytes, String, Bytes> {
  private static final String PATTERN = "pattern";

  private Pattern pattern;
  private Pattern composedPattern;

  @Override
  public void configure(SortedMap<String, String> params) {
    Params.allow(params, Set.of(PATTERN));
    String expression = params.get(PATTERN);
    if (expression == null) {
      throw new IllegalArgumentException("missing parameter \"pattern\", a Java regular expression");
    }
    try {
      pattern = Pattern.compile(expression);
      composedPattern = Pattern.compile(composed(expression));
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException("the parameter \"pattern\" is not a Java regular expression: " + e.getMessage(), e);
    }
  }

  @Override
  public InputFormat<Long, Bytes> input() {
    return InputFormat.rawLines();
  }

  @Override
  public boolean decodesText() {
    return true;
  }

  @Override
  public Mapper<Long, Bytes, String, Bytes> mapper() {
    Matcher matcher = pattern.matcher("");
    Matcher composedMatcher = composedPattern.matcher("");
    return (offset, line, context) -> {
      String text = line.toString();
      if (matcher.reset(text).find() || (hasOtherSpelling(text, line) && composedMatcher.reset(composed(text)).find())) {
        context.emit(context.source() + ":" + offset, line);
      }
    };
  }

  /** A line of ASCII has as many characters as bytes. */
  private boolean hasOtherSpelling(String text, Bytes line) {
    return text.length() < line.length()
        && (!Normalizer.isNormalized(text, Normalizer.Form.NFC) || !pattern.pattern().equals(composedPattern.pattern()));
  }

  private static String composed(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFC);
  }

  @Override
  public Codec<String> keys() {
    return Codecs.TEXT;
  }

  @Override
  public Codec<Bytes> values() {
    return Codecs.view();
  }

  @Override
  public Reducer<String, Bytes, String, Bytes> reducer() {
    return (position, lines, context) -> {
      while (lines.hasNext()) {
        context.emit(position, lines.next());
      }
    };
  }

  @Override
  public OutputFormat<String, Bytes> output() {
    return OutputFormat.text();
  }
}
