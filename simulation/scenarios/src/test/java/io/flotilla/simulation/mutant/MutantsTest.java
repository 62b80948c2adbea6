package io.flotilla.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Removes one rule at a time from the product, and checks that one of the expected laws detects this. Plays all mutants, unless
 * {@code -Dmutants} makes a {@link Selection}. Two JVMs play them.
 */
@Tag("slow")
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class MutantsTest {
  /** A mutant that needs more runs is reported, because it slows down every build. */
  private static final int FEW_RUNS = 3;

  private static final Queue<Hunter> IDLE = new ConcurrentLinkedQueue<>();
  private static final Semaphore JVMS = new Semaphore(2);

  @TempDir
  private static Path temporary;

  @AfterAll
  static void stopHunters() {
    IDLE.forEach(Hunter::close);
    IDLE.clear();
  }

  @TestFactory
  @Tag("consensus")
  Stream<DynamicTest> ofConsensus() throws IOException, InterruptedException {
    return mutantsOf("consensus");
  }

  @TestFactory
  @Tag("store")
  Stream<DynamicTest> ofStore() throws IOException, InterruptedException {
    return mutantsOf("store");
  }

  @TestFactory
  @Tag("cluster")
  Stream<DynamicTest> ofCluster() throws IOException, InterruptedException {
    return mutantsOf("cluster");
  }

  @TestFactory
  @Tag("files")
  Stream<DynamicTest> ofFiles() throws IOException, InterruptedException {
    return mutantsOf("files");
  }

  @TestFactory
  @Tag("zookeeper")
  Stream<DynamicTest> ofZooKeeper() throws IOException, InterruptedException {
    return mutantsOf("zookeeper");
  }

  @TestFactory
  @Tag("etcd")
  Stream<DynamicTest> ofEtcd() throws IOException, InterruptedException {
    return mutantsOf("etcd");
  }

  @TestFactory
  @Tag("jobs")
  Stream<DynamicTest> ofJobs() throws IOException, InterruptedException {
    return mutantsOf("jobs");
  }

  @TestFactory
  @Tag("clients")
  Stream<DynamicTest> ofClients() throws IOException, InterruptedException {
    return mutantsOf("clients");
  }

  @TestFactory
  @Tag("tools")
  Stream<DynamicTest> ofTools() throws IOException, InterruptedException {
    return mutantsOf("tools");
  }

  private static Stream<DynamicTest> mutantsOf(String area) throws IOException, InterruptedException {
    String choice = System.getProperty("mutants");
    List<Mutant> chosen = choice == null ? Mutant.all() : Selection.of(choice, Mutant.all(), Mutant.REPOSITORY);
    // Mutants of one source replace the same classes. So less compiled code is lost if they follow each other.
    return chosen.stream().filter(mutant -> mutant.area().equals(area)).sorted(Comparator.comparing(Mutant::source))
        .map(mutant -> dynamicTest(mutant.name(), () -> assertThatItIsDetected(mutant)));
  }

  private static void assertThatItIsDetected(Mutant mutant) throws IOException, InterruptedException {
    Finding finding = play(mutant);

    assertThat(finding.law()).as("%s (%s): %s", mutant.name(), mutant.pitfall(), finding).isIn(mutant.laws());
    if (finding.runs() > FEW_RUNS) {
      System.out.printf("The mutant %s needed %d runs. Write \"first-seed: %d\" into %s%n",
          mutant.name(), finding.runs(), finding.seed(), mutant.file());
    }
  }

  private static Finding play(Mutant mutant) throws IOException, InterruptedException {
    JVMS.acquire();
    try {
      Hunter idle = IDLE.poll();
      Hunter hunter = idle == null ? new Hunter(temporary) : idle;
      Finding finding = hunter.play(mutant);
      IDLE.add(hunter);
      return finding;
    } finally {
      JVMS.release();
    }
  }
}
