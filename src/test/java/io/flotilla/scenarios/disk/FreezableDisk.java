package io.flotilla.scenarios.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A loop file system in a Linux mount namespace. Its holder thaws it at the end of its input, so also if the tests are killed. */
public final class FreezableDisk implements AutoCloseable {
  /** For a folder that is no mount point, fsfreeze would act on the machine's own file system. */
  private static final String HOLD = """
      PATH=$PATH:/sbin:/usr/sbin
      command -v fsfreeze >/dev/null && truncate -s 2G "$0.img" && mkfs.ext4 -q "$0.img" && mount -o loop "$0.img" "$0" || exit
      rm "$0.img"
      trap '' INT TERM HUP PIPE
      echo mounted
      while read -r verb; do mountpoint -q "$0" && fsfreeze "--$verb" "$0"; echo $?; done
      mountpoint -q "$0" && fsfreeze --unfreeze "$0"
      """;

  private final Process holder;

  private FreezableDisk(Process holder) {
    this.holder = holder;
  }

  /** Skips the test if this user cannot mount. */
  public static FreezableDisk mount(Path folder) throws IOException {
    Process holder = new ProcessBuilder("env", "unshare", "-m", "sh", "-c", HOLD, Files.createDirectory(folder).toString())
        .redirectErrorStream(true).start();
    String said = holder.inputReader(UTF_8).readLine();
    assumeTrue("mounted".equals(said), "needs root, a loop device, mkfs.ext4 and fsfreeze: " + said);
    return new FreezableDisk(holder);
  }

  /** A shell command that runs the shell's arguments where the disk is mounted. */
  public String enter() {
    return "exec nsenter --target %d --mount \"$@\"".formatted(holder.pid());
  }

  public void freeze() throws IOException {
    run("freeze");
  }

  public void thaw() throws IOException {
    run("unfreeze");
  }

  private void run(String verb) throws IOException {
    holder.outputWriter(UTF_8).append(verb).append('\n').flush();
    assertThat(holder.inputReader(UTF_8).readLine()).as(verb).isEqualTo("0");
  }

  /** Call this before the nodes are killed, because a process cannot end while it waits for a frozen disk. */
  @Override
  public void close() throws IOException {
    holder.getOutputStream().close();
    holder.onExit().join();
  }
}
