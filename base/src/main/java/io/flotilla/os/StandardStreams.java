package io.flotilla.os;

import io.flotilla.text.Printable;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Makes standard output and standard error independent of the locale, and makes a failed write count. The JDK's streams
 * ignore errors, so a script with a full disk would lose a value and see a success.
 */
public final class StandardStreams {
  /** Standard output cannot be written. Unchecked, so that it ends the command that prints. */
  public static final class OutputFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OutputFailedException(IOException cause) {
      super("cannot write to standard output: " + cause.getMessage(), cause);
    }
  }

  /** Passes each failure on as an unchecked exception, which a {@link PrintStream} does not hide. */
  private final class Checked extends OutputStream {
    private final OutputStream out = new FileOutputStream(FileDescriptor.out);

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      if (failure.isPresent()) {
        return;
      }
      try {
        out.write(bytes, from, length);
      } catch (IOException e) {
        failure = Optional.of(new OutputFailedException(e));
        throw failure.get();
      }
    }
  }

  private volatile Optional<OutputFailedException> failure = Optional.empty();

  private StandardStreams() {}

  /** Runs a program with new streams. Returns its exit status, 1 if output was lost, or 2 if an argument has lost bytes. */
  public static int run(String[] arguments, ToIntFunction<String[]> program) {
    StandardStreams streams = new StandardStreams();
    System.setOut(new PrintStream(new BufferedOutputStream(streams.new Checked()), true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    for (String argument : arguments) {
      // The JVM replaces the bytes that it cannot decode. Two different keys would so become the same one.
      if (argument.contains("\uFFFD")) {
        System.err.println("the argument '%s' %s".formatted(Printable.line(argument), Locales.ruleForArguments()));
        return 2;
      }
    }
    int status = 1;
    try {
      status = program.applyAsInt(arguments);
      System.out.flush();
    } catch (OutputFailedException _) {
      // Reported below, like a failure that the program has caught.
    }
    return streams.failure.map(StandardStreams::report).orElse(status);
  }

  /** A reader that has seen enough, such as {@code head}, needs no message. */
  private static int report(OutputFailedException failure) {
    if (!failure.getMessage().endsWith("Broken pipe")) {
      System.err.println(failure.getMessage());
    }
    return 1;
  }
}
