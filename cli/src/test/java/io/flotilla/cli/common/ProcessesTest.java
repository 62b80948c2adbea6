package io.flotilla.cli.common;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Observes processes while they end. The loops do not pause, because the stages of an exit last only moments. */
@Timeout(60)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /proc")
class ProcessesTest {
  /** Another thread of this JVM reaps the zombie. In some rounds, that happens in the middle of a call. */
  @Test
  void aProcessThatHasEndedStaysEndedWhileItIsReaped() throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
    for (int round = 0; round < 500 && System.nanoTime() - deadline < 0; round++) {
      Process process = new ProcessBuilder("sleep", "60").start();
      ProcessHandle handle = process.toHandle();
      process.destroyForcibly();
      spinUntilEnded(handle);
      boolean isAliveAgain = false;
      while (handle.isAlive()) {
        isAliveAgain |= Processes.isAlive(handle);
      }
      assertThat(isAliveAgain).as("alive again in round %d", round).isFalse();
    }
  }

  /** The last thread frees the memory before it closes the files. A filled heap makes that take longer. */
  @Test
  void aJvmThatHasEndedHoldsNoLock(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("lock");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process jvm = new ProcessBuilder(java, "-Xms256m", "-Xmx256m", "-XX:+AlwaysPreTouch",
        "-cp", System.getProperty("java.class.path"), LockHolder.class.getName(), file.toString()).start();
    try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
      assertThat(jvm.inputReader().lines()).as("the JVM's output").contains("locked");
      assertThat(channel.tryLock()).isNull();
      assertThat(Processes.isAlive(jvm.toHandle())).isTrue();

      jvm.toHandle().destroy();
      spinUntilEnded(jvm.toHandle());

      assertThat(channel.tryLock()).isNotNull();
    } finally {
      jvm.destroyForcibly();
    }
  }

  private static void spinUntilEnded(ProcessHandle process) {
    while (Processes.isAlive(process)) {
      assertThat(Thread.interrupted()).as("the test has timed out").isFalse();
    }
  }

  /** Locks a file until its input ends. */
  static final class LockHolder {
    private LockHolder() {}

    static void main(String[] arguments) throws IOException {
      try (FileChannel channel = FileChannel.open(Path.of(arguments[0]), CREATE, WRITE); FileLock _ = channel.lock()) {
        System.out.println("locked");
        System.out.close();
        System.in.readAllBytes();
      }
    }
  }
}
