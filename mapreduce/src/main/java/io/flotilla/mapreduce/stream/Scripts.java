package io.flotilla.mapreduce.stream;

import io.flotilla.mapreduce.api.TaskContext;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TaskException;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.os.Locales;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Starts the commands of one attempt. Input names and parameters reach them only as variables, so a shell never runs them. */
record Scripts(TaskWork work, MapReduceSettings settings, Runnable beat) {
  /** A name that a program may have, and that means nothing else to a shell. */
  private static final Pattern PLAIN_NAME = Pattern.compile("\\w[\\w.+-]*");
  /**
   * In {@code sort | head}, SIGPIPE ends the first command with status 141, which is no failure. The first trap notes a pipeline that has
   * failed only in this way, and the second one corrects the status. It stays if {@code &&} or {@code set -e} has skipped commands because of it.
   */
  private static final String ALLOW_CLOSED_PIPES =
      "trap '[[ \" ${PIPESTATUS[*]}\" =~ ^( 0| 141)+\\ 0$ && $- != *e* ]] && flotilla_reader=$BASH_COMMAND' ERR; "
          + "trap '[[ $? = 141 && ${flotilla_reader-} = \"$BASH_COMMAND\" ]] && exit 0' EXIT; ";

  /** {@code source} is the input file of a mapper. */
  Script start(String role, String command, Optional<String> source, TaskContext<?, ?> context, Script.Pairs pairs) throws IOException {
    // Without pipefail, only the last command of a pipeline could fail the task.
    String prelude = command.contains("|") ? ALLOW_CLOSED_PIPES : "";
    ProcessBuilder builder = new ProcessBuilder("bash", "-o", "pipefail", "-c", encodable(prelude + withSideFilesFirst(command)));
    // Otherwise a JVM would size its heap for the whole machine, and exceed the limit with garbage. Its own -Xmx or -Xms still wins.
    settings.fixedTaskMemoryBytes().ifPresent(bytes -> builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:ErgoHeapSizeLimit=" + bytes / 2));
    for (Map.Entry<String, String> variable : variables(source).entrySet()) {
      builder.environment().put(variable.getKey(), encodable(variable.getValue()));
    }
    builder.environment().merge("PATH", ".", (others, sideFiles) -> others + File.pathSeparator + sideFiles);

    String name = "the " + role + source.map(file -> " of " + file).orElse("");
    try {
      return new Script(name, builder.start(), settings.maxRecordBytes(), pairs, new ScriptReports(context::count, System.err::println), beat);
    } catch (IOException e) {
      throw new TaskException("%s cannot be started: %s".formatted(name, e.getMessage()), false);
    }
  }

  /**
   * As in Hadoop, a side file is preferred to a program with its name. The folder cannot simply come first in {@code PATH}, because
   * a script named {@code wc} that calls {@code wc} would then call itself.
   */
  private String withSideFilesFirst(String command) {
    StringBuilder line = new StringBuilder();
    String rest = command.stripLeading();
    for (String file : work.spec().options().files()) {
      String name = JobOptions.nameOf(file);
      if (PLAIN_NAME.matcher(name).matches()) {
        line.append("hash -p \"$PWD/%s\" %s; ".formatted(name, name));
        // Otherwise a builtin or a keyword, such as "test" or "time", would still win.
        rest = rest.replaceFirst("^" + Pattern.quote(name) + "(?=[\\s|;&<>]|$)", "./$0");
      }
    }
    return line + rest;
  }

  /** Each variable has its current name in Hadoop, and the older one. The ids have Hadoop's form, because scripts take them apart. */
  private Map<String, String> variables(Optional<String> source) {
    TaskId task = work.id().task();
    boolean isMap = task.phase() == TaskId.Phase.MAP;
    String jobId = task.jobId().replace("job-", "flotilla_");
    String taskId = String.format(Locale.ROOT, "%s_%s_%06d", jobId, isMap ? "m" : "r", task.number());

    Map<String, String> variables = new HashMap<>();
    put(variables, "mapreduce_job_id", "mapred_job_id", "job_" + jobId);
    put(variables, "mapreduce_task_id", "mapred_tip_id", "task_" + taskId);
    put(variables, "mapreduce_task_attempt_id", "mapred_task_id", "attempt_" + taskId + "_" + work.id().attempt());
    put(variables, "mapreduce_task_partition", "mapred_task_partition", Integer.toString(task.number()));
    put(variables, "mapreduce_task_ismap", "mapred_task_is_map", Boolean.toString(isMap));
    source.ifPresent(file -> put(variables, "mapreduce_map_input_file", "map_input_file", file));
    variables.putAll(work.spec().withoutOptions().params());
    return variables;
  }

  private static void put(Map<String, String> variables, String name, String oldName, String value) {
    variables.put(name, value);
    variables.put(oldName, value);
  }

  /** Otherwise the JVM would pass question marks instead. */
  private static String encodable(String text) throws TaskException {
    if (!Charset.forName(Locales.charset()).newEncoder().canEncode(text)) {
      throw new TaskException("the node's character set, %s, cannot encode \"%s\"; start it with LC_ALL=C.UTF-8"
          .formatted(Locales.charset(), text), true);
    }
    return text;
  }
}
