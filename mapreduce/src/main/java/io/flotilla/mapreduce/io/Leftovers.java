package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what the committers of Hadoop and Spark leave beside their output, among the matches of one job's globs. These are markers,
 * and the output of unfinished attempts. A job that read them would count records twice.
 */
final class Leftovers {
  private static final Pattern NAME =
      Pattern.compile("_temporary|_SUCCESS|__magic(_job-.*)?|_(started|committed)_(vacuum)?\\d+|_spark_metadata|.*_\\$folder\\$");

  private final Set<String> ignored = new HashSet<>();

  /** Remembers the path if it has such a name that the glob does not spell out. */
  boolean ignores(String glob, String path) {
    for (String name : path.split("/", -1)) {
      if (NAME.matcher(name).matches() && !List.of(glob.split("[/{,}]", -1)).contains(name)) {
        ignored.add(path);
        return true;
      }
    }
    return false;
  }

  /** For the end of a message about a glob without matches. */
  String hint() {
    return ignored.isEmpty() ? "" : "; wildcards skip names such as _temporary and _SUCCESS";
  }

  /** Lets the first task report their number. */
  List<InputSplit> countedIn(List<InputSplit> splits) {
    if (ignored.isEmpty()) {
      return splits;
    }
    List<InputRange> ranges = new ArrayList<>(splits.getFirst().ranges());
    ranges.add(new InputRange.IgnoredFiles(ignored.size()));
    return Stream.concat(Stream.of(new InputSplit(ranges)), splits.stream().skip(1)).toList();
  }
}
