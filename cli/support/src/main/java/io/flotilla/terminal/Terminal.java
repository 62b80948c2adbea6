package io.flotilla.terminal;

import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jline.utils.WCWidth;

/** The terminal in which a command runs. */
public final class Terminal {
  private static final int USUAL_COLUMNS = 80;

  private Terminal() {}

  /** Whether standard input and output are a terminal, and not a pipe or a file. */
  // Error Prone assumes JDK 22, where the console is never null. In JDK 25 it is null again if there is no terminal.
  @SuppressWarnings("SystemConsoleNull")
  public static boolean isThere() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** The same, but also if standard input is redirected. Linux shows the device of standard output as a link. */
  public static boolean showsOutput() {
    return isThere() || isTerminal(1);
  }

  /** Whether standard error is a terminal. Other systems than Linux only show whether standard input and output are one. */
  public static boolean showsErrors() {
    return Files.isDirectory(Path.of("/proc/self/fd")) ? isTerminal(2) : isThere();
  }

  private static boolean isTerminal(int descriptor) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString().matches("/dev/(pts/|tty).*");
    } catch (IOException _) {
      return false;
    }
  }

  /** The columns that a terminal needs for the text. An accent needs none, and a Chinese character two. */
  public static int widthOf(String text) {
    return text.codePoints().map(codePoint -> Math.max(0, WCWidth.wcwidth(codePoint))).sum();
  }

  /** Creates a progress bar on standard error, as wide as the terminal. It is not started yet. */
  public static ProgressBarBuilder progressBar(String task, long max) {
    return new ProgressBarBuilder().setTaskName(task).setInitialMax(max).setStyle(ProgressBarStyle.ASCII)
        .setConsumer(new ConsoleProgressBarConsumer(System.err, columns() - 1));
  }

  /**
   * The terminal's width, from the program {@code stty}. The progress bar library could find the width itself, but it would then handle signals,
   * and Ctrl-C would end this JVM without its shutdown hooks.
   */
  private static int columns() {
    try {
      Process stty = new ProcessBuilder("stty", "size").redirectInput(new File("/dev/tty")).redirectError(ProcessBuilder.Redirect.DISCARD)
          .start();
      String[] rowsAndColumns = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip().split(" ", -1);
      int columns = Integer.parseInt(rowsAndColumns[rowsAndColumns.length - 1]);
      return columns > 0 ? columns : USUAL_COLUMNS;
    } catch (IOException | NumberFormatException _) {
      return USUAL_COLUMNS;
    }
  }
}
