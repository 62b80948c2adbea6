package io.flotilla.mapreduce.stream;

import io.flotilla.mapreduce.api.Bytes;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the standard error of a script. Lines that are not counters go to the job's log, and the latest explain a failure. */
final class ScriptReports implements LineSplitter.Lines {
  static final int MAX_LINE_BYTES = 8 * 1024;
  /** The reason of a failure is limited, and also names the task and the log. */
  private static final int TAIL_CHARACTERS = 500;
  private static final Pattern COUNTER = Pattern.compile("reporter:counter:([^,]*),([^,]*),\\s*([-+]?[0-9]{1,18})\\s*");
  private static final String STATUS = "reporter:status:";

  private final ObjLongConsumer<String> counters;
  private final Consumer<String> log;
  private final StringBuilder tail = new StringBuilder();

  ScriptReports(ObjLongConsumer<String> counters, Consumer<String> log) {
    this.counters = counters;
    this.log = log;
  }

  @Override
  public void accept(Bytes line, boolean isWhole) {
    String text = line.toString();
    Matcher counter = COUNTER.matcher(text);
    if (isWhole && counter.matches()) {
      counters.accept(counter.group(1).strip() + ":" + counter.group(2), Long.parseLong(counter.group(3)));
      return;
    }
    log.accept(text);
    if (!text.isBlank() && !text.startsWith(STATUS)) {
      tail.append(tail.isEmpty() ? "" : " | ").append(text.strip());
      tail.delete(0, Math.max(0, tail.length() - TAIL_CHARACTERS));
    }
  }

  /** For the end of a message. */
  String tail() {
    return tail.isEmpty() ? "" : "; its standard error ends with: " + tail;
  }
}
