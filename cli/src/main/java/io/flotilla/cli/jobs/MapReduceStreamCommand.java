package io.flotilla.cli.jobs;

import io.flotilla.mapreduce.job.JobOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla mr stream}: a job in any language. */
@Command(name = "stream", mixinStandardHelpOptions = true, description = "Runs a job whose mapper and reducer are commands, as in Hadoop Streaming.",
    footer = {"", "Each command runs in bash on the nodes, reads lines, and writes lines of the form KEY<TAB>VALUE.",
        "Each --param becomes a variable of its environment. Paths must lead to the same files on all nodes.", "",
        "  flotilla mr stream --input 'logs/*.gz' --output counts \\",
        "    --file map.py --mapper 'python3 map.py' \\",
        "    --file reduce.py --reducer 'python3 reduce.py'",
        "", SubmitCommand.ENDINGS})
final class MapReduceStreamCommand extends SubmitCommand {
  @Option(names = "--mapper", required = true, paramLabel = "COMMAND", description = "gets the lines of the input")
  private String mapper;

  @Option(names = "--combiner", paramLabel = "COMMAND", description = "merges parts of a mapper's output, which it gets sorted by key")
  private String combiner;

  @Option(names = "--reducer", paramLabel = "COMMAND",
      description = "gets the mappers' lines, sorted by key (default: these lines are the output)")
  private String reducer;

  @Override
  void describeCode(ObjectNode submission) {
    submission.put("job", JobOptions.STREAM).put("mapper", mapper);
    if (combiner != null) {
      submission.put("combiner", combiner);
    }
    if (reducer != null) {
      submission.put("reducer", reducer);
    }
  }
}
