package io.flotilla.soak;

import io.flotilla.soak.check.Finding;
import io.flotilla.soak.fault.Schedule;
import io.flotilla.soak.host.Mutation;
import io.flotilla.soak.host.Setup;
import io.flotilla.soak.load.Load;
import io.flotilla.soak.report.Report;
import io.flotilla.soak.report.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeoutException;

/** The entry point for {@code benchmarks/soak}, which has checked the arguments: minutes, seed, delay, libfaketime's path, machine. */
final class Main {
  private static final Path WORK = Path.of("/tmp/work");
  private static final Path REPORT = Path.of("/tmp/report");
  private static final Path REPOSITORY = Path.of("/tmp/repository");
  private static final Path MUTANT = WORK.resolve("chosen.mutant");
  private static final int PASSED = 0;
  private static final int FAILED = 1;
  private static final int NOT_RUN = 2;

  private Main() {}

  public static void main(String[] arguments) {
    int status = NOT_RUN;
    try {
      status = soak(Duration.ofMinutes(Long.parseLong(arguments[0])), Long.parseLong(arguments[1]),
          Duration.ofMillis(Long.parseLong(arguments[2])), Path.of(arguments[3]), arguments[4]);
    } catch (IOException | TimeoutException failure) {
      System.err.println("The soak cannot run: " + failure.getMessage());
    } catch (Exception | Error failure) {
      failure.printStackTrace(System.err);
    }
    // The clients' threads would keep the JVM running.
    System.exit(status);
  }

  private static int soak(Duration length, long seed, Duration roundTrip, Path faketime, String machine) throws Exception {
    if (ProcessHandle.current().pid() != 1) {
      throw new IOException("it must be started by benchmarks/soak, which gives it its own namespaces");
    }
    Setup setup = new Setup(WORK, Files.createDirectories(REPORT.resolve("logs")), faketime, roundTrip);
    String method = "%d minutes of faults with the seed %d. %s".formatted(length.toMinutes(), seed, machine);
    if (roundTrip.isPositive()) {
      method += " A round trip between two hosts takes %d ms.".formatted(roundTrip.toMillis());
    }
    if (Files.exists(MUTANT)) {
      Mutation mutation = Mutation.read(MUTANT);
      mutation.install(REPOSITORY, setup);
      method += " The nodes have a mutant: " + mutation.pitfall() + ".";
    }
    System.out.println(method);
    Soak soak = new Soak(setup, new Schedule(seed, Load.MOVABLE));
    Run run = soak.run(length, method);
    if (!run.hasPassed()) {
      soak.saveHistories(REPORT.resolve("histories"));
    }
    Report.write(run, REPORT);
    System.out.println();
    run.findings().forEach(Main::print);
    System.out.printf("%nThe soak has %s.%n", run.hasPassed() ? "passed" : "FAILED");
    return run.hasPassed() ? PASSED : FAILED;
  }

  private static void print(Finding finding) {
    String result = finding.hasPassed() ? finding.result().name().toLowerCase(Locale.ROOT) : finding.result().name();
    System.out.printf("%-10s %s: %s%n", result, finding.rule(), finding.evidence());
  }
}
