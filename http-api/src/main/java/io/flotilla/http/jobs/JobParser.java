package io.flotilla.http.jobs;

import io.flotilla.http.Json;
import io.flotilla.http.JsonFields;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.ObjectPlace;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses the body of {@code POST /v1/mapreduce/jobs}. The coordinator checks the rest, for example whether the input globs match any file. */
public final class JobParser {
  /** Linux limits each argument and variable of a process to 128 KiB. */
  private static final int MAX_ARGUMENT_LENGTH = 32_000;
  private static final String ARGUMENT_RULE = "at most " + MAX_ARGUMENT_LENGTH + " characters, without a zero byte";

  private JobParser() {}

  public static JobSpec parse(byte[] body) {
    JsonFields document = JsonFields.of("", Json.parse(body));
    document.checkNames(List.of("job", "input", "output", "reducers", "params", "jar"),
        List.of("mapper", "reducer", "combiner", "files", "taskTimeoutSeconds", "badRecordAttempts", "encoding"));
    String name = name(document);
    boolean isStreaming = name.equals(JobOptions.STREAM) && !document.has("jar");
    return new JobSpec(
        isStreaming ? JobOptions.STORED_STREAM : name,
        input(document),
        place(document, "output", document.string("output")),
        document.has("reducers") ? reducers(document) : 0,
        options(document, isStreaming).addedTo(params(document, isStreaming)),
        document.has("jar") ? Optional.of(file(document, "jar", document.string("jar"))) : Optional.empty());
  }

  private static JobOptions options(JsonFields document, boolean isStreaming) {
    boolean isMapOnly = document.has("reducers") && reducers(document) == 0;
    if (isStreaming) {
      refuseAny(document, "a streaming job never skips records", "badRecordAttempts");
    } else {
      refuseAny(document, "only for the job '%s', without a jar".formatted(JobOptions.STREAM), "mapper", "reducer", "combiner");
    }
    if (!isStreaming && !document.has("jar")) {
      refuseAny(document, "a built-in job reads no side files", "files");
    }
    if (isMapOnly) {
      refuseAny(document, "would never run with 0 reducers", "reducer", "combiner");
    }
    Optional<String> mapper = command(document, "mapper");
    if (isStreaming && mapper.isEmpty()) {
      throw document.refused("mapper", "missing");
    }
    return new JobOptions(mapper, command(document, "reducer"), command(document, "combiner"), sideFiles(document),
        number(document, "taskTimeoutSeconds", 1, JobOptions.MAX_TIMEOUT_SECONDS).map(Duration::ofSeconds),
        number(document, "badRecordAttempts", 0, JobOptions.MAX_ATTEMPTS), document.optionalString("encoding"), isMapOnly);
  }

  private static void refuseAny(JsonFields document, String why, String... names) {
    for (String name : names) {
      if (document.has(name)) {
        throw document.refused(name, why);
      }
    }
  }

  private static Optional<Integer> number(JsonFields document, String name, int min, int max) {
    return document.has(name) ? Optional.of((int) document.number(name, min, max)) : Optional.empty();
  }

  private static Optional<String> command(JsonFields document, String name) {
    Optional<String> command = document.optionalString(name);
    if (command.filter(text -> text.isBlank() || !isArgument(text)).isPresent()) {
      throw document.refused(name, "must be a command of " + ARGUMENT_RULE);
    }
    return command;
  }

  private static boolean isArgument(String text) {
    return text.length() <= MAX_ARGUMENT_LENGTH && text.indexOf(0) < 0;
  }

  private static Map<String, String> params(JsonFields document, boolean isStreaming) {
    Map<String, String> params = document.has("params") ? document.stringsByName("params") : Map.of();
    params.forEach((name, value) -> {
      if (name.startsWith(JobOptions.MARK)) {
        throw document.refused("params", "a name must not begin with a zero byte");
      }
      if (isStreaming && !(name.matches("[A-Za-z_]\\w{0,255}") && isArgument(value))) {
        throw document.refused("params", "'%s' becomes a variable, so it must be a name of letters, digits and _, with a value of %s"
            .formatted(name, ARGUMENT_RULE));
      }
    });
    return params;
  }

  private static List<String> sideFiles(JsonFields document) {
    List<String> files = document.strings("files", false).stream().map(text -> file(document, "files", text)).distinct().toList();
    Set<String> names = new HashSet<>();
    for (String file : files) {
      String name = JobOptions.nameOf(file);
      if (Set.of("", ".", "..").contains(name) || file.contains(JobOptions.MARK)) {
        throw document.refused("files", "'%s' must name a file".formatted(file));
      }
      if (!names.add(name)) {
        throw document.refused("files", "two files have the name '%s', but a task gets all of them in one folder".formatted(name));
      }
    }
    return files;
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
    return (int) document.number("reducers", 0, JobSpec.MAX_REDUCERS);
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
        String others = name.equals("jar") || name.equals("files") ? " or s3://BUCKET/KEY" : ", s3://BUCKET/KEY, kv:PREFIX or table:TABLE/COLUMN";
        throw document.refused(name, "must be an absolute path%s, not '%s'".formatted(others, text));
      }
      return text;
    } catch (InvalidPathException e) {
      throw document.refused(name, "not a valid path: " + e.getReason());
    }
  }
}
