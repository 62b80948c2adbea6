package io.flotilla.cli.jobs;

import io.flotilla.mapreduce.job.JobOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla mr run}: a built-in job, or one from a jar. */
@Command(name = "run", mixinStandardHelpOptions = true, description = "Submits a job, shows its progress and waits until it finishes.",
    footer = {"", "Built-in jobs:",
      "  wordcount  counts words (sequences of letters):          word<TAB>count",
      "  grep       finds lines that match --param pattern=REGEX: file:byteoffset<TAB>line",
      "  index      lists the files that contain each word:       word<TAB>n<TAB>file1,file2,...",
      "  sort       sorts all lines by their bytes, in one order across all output files",
      "Input may be compressed with gzip, bzip2, xz or zstd, and may be UTF-16 with a byte order mark. Globs work as in the shell.",
      "Any other JOB is the name of a class in --jar. Paths must lead to the same files on all nodes.",
      "", "  flotilla mr run wordcount --input 'books/*.txt' --output counts --reducers 4",
      "  flotilla mr run sort --input 's3://books/*.txt' --output s3://results/sorted",
      "", SubmitCommand.ENDINGS})
final class MapReduceRunCommand extends SubmitCommand {
  @Parameters(paramLabel = "JOB", description = "wordcount, grep, index, sort, or a class in --jar. Give it before --input")
  private String job;

  @Option(names = "--jar", paramLabel = "FILE", description = "JAR file or s3://BUCKET/KEY with the class JOB and its dependencies")
  private String jar;

  @Option(names = "--bad-record-attempts", paramLabel = "N",
      description = "skip a record after N failures on it, and leave it out of the output (default: 0, which skips none)")
  private Integer badRecordAttempts;

  @Override
  void describeCode(ObjectNode submission) {
    submission.put("job", job);
    if (jar != null) {
      submission.put("jar", fileOrObject("--jar", jar));
    }
    if (badRecordAttempts != null) {
      submission.put("badRecordAttempts", within("--bad-record-attempts", badRecordAttempts, 0, JobOptions.MAX_ATTEMPTS));
    }
  }
}
