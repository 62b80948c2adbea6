package io.flotilla.scenarios.compatibility;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** The real command line within the test's JVM. It saves the start of a process for each command. */
final class LocalCommandLine {
  /** The other commands need a process, for its standard output, its working folder or its signals. */
  private static final String SUPPORTED =
      "(access(?! import-key)|groups|shards|moves|balance|transactions|restored|lease|kv (put|cas|append|delete)"
          + "|nodes(?! ready| ok-to-stop| prepare-stop| is-removed)|mr (?!run|stream)"
          + "|kv add|table(?! \\S+ export)|register (put|delete|list)|recover).*";

  private LocalCommandLine() {}

  static CommandLine create() {
    try {
      Method factory = Class.forName("io.flotilla.cli.FlotillaCommand").getDeclaredMethod("commandLine");
      factory.setAccessible(true);
      return (CommandLine) factory.invoke(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  static boolean supports(String command) {
    return command.matches(SUPPORTED);
  }

  static Answer run(List<String> arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int status = create().setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
        .execute(arguments.toArray(String[]::new));
    return new Answer(status, Map.of(), out.toString(), err.toString());
  }
}
