package io.flotilla.http.jobs;

import io.flotilla.http.Json;
import io.flotilla.http.JsonFields;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.ObjectPlace;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Parses the body of {@code POST /v1/mapreduce/jobs}. The coordinator checks the rest, for example whether the input globs match any file. */
public final class JobParser {
  private JobParser() {}

  public static JobSpec parse(byte[] body) {
    JsonFields document = JsonFields.of("", Json.parse(body));
    document.checkNames(List.of("job", "input", "output", "reducers", "params", "jar"));
    return new JobSpec(
        name(document),
        input(document),
        place(document, "output", document.string("output")),
        document.has("reducers") ? reducers(document) : 0,
        document.has("params") ? document.stringsByName("params") : Collections.emptySortedMap(),
        document.has("jar") ? Optional.of(file(document, "jar", document.string("jar"))) : Optional.empty());
  }

  private static String name(JsonFields document) {
    String name = document.string("job");
    if (name.isBlank()) {
      throw document.refused("job", "blank, must be the name of a built-in job, or a class name together with jar");
    }
    return name;
  }

  private static List<String> input(JsonFields document) {
    List<String> input = document.strings("input", true);
    if (input.isEmpty()) {
      throw document.refused("input", "empty, must contain at least one glob");
    }
    return input.stream().map(glob -> place(document, "input", glob)).toList();
  }

  /** The limit exists because the names of output files have five digits, and each map task splits its output into this many partitions. */
  private static int reducers(JsonFields document) {
    long reducers = document.number("reducers");
    if (reducers < 1 || reducers > JobSpec.MAX_REDUCERS) {
      throw document.refused("reducers", "must be a whole number from 1 to %d, not %d".formatted(JobSpec.MAX_REDUCERS, reducers));
    }
    return (int) reducers;
  }

  private static String place(JsonFields document, String name, String text) {
    return text.startsWith(JobSpec.STORE) || text.startsWith(JobSpec.TABLE) ? text : file(document, name, text);
  }

  /** A path, or a place in the file store. */
  private static String file(JsonFields document, String name, String text) {
    Optional<ObjectPlace> object = ObjectPlace.of(text);
    if (object.isPresent() && object.get().bucket().isEmpty()) {
      throw document.refused(name, "must name a bucket, as in s3://BUCKET/KEY, not '%s'".formatted(text));
    }
    return object.isPresent() ? text : path(document, name, text);
  }

  /** Relative paths are refused because the nodes may run in different directories. */
  private static String path(JsonFields document, String name, String text) {
    try {
      if (!Path.of(text).isAbsolute()) {
        String others = name.equals("jar") ? " or s3://BUCKET/KEY" : ", s3://BUCKET/KEY, kv:PREFIX or table:TABLE/COLUMN";
        throw document.refused(name, "must be an absolute path%s, not '%s'".formatted(others, text));
      }
      return text;
    } catch (InvalidPathException e) {
      throw document.refused(name, "not a valid path: " + e.getReason());
    }
  }
}
