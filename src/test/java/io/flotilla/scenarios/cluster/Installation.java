package io.flotilla.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.security.auth.module.UnixSystem;
import io.flotilla.http.BuildInfo;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The archive, unpacked into a read-only folder. It runs as an ordinary user without Maven or a home folder. */
public final class Installation {
  private static final String NAME = "flotilla-" + BuildInfo.version();
  public static final Path ARCHIVE = Program.HOME.resolve("dist/target/" + NAME + ".tar.gz");
  private static final boolean IS_ROOT = new UnixSystem().getUid() == 0;
  /** The id of the unprivileged user that Linux provides. */
  private static final int USER = 65534;

  private final Path folder;

  private Installation(Path folder) {
    this.folder = folder;
  }

  /** Unpacks the archive into this empty folder, below a path with a space. */
  public static Installation unpack(Path folder) throws IOException, InterruptedException {
    Cli.Result unpacked = Cli.run(new ProcessBuilder("sh", "-ec", """
        mkdir 'my programs' path && chmod 755 . 'my programs' path
        (umask 077 && tar xpf "$0" -C 'my programs')
        chmod -R a-w 'my programs'
        """, ARCHIVE.toString()).directory(folder.toFile()));
    assertThat(unpacked.status()).as(unpacked.err()).isZero();
    Installation installation = new Installation(folder);
    installation.linkProgramsExceptMaven();
    return installation;
  }

  public Path home() {
    return folder.resolve("my programs").resolve(NAME);
  }

  /**
   * A folder of the user. It has links to the launcher and to the manual, so commands are spelled as in a checkout.
   * Skips the calling test if that user cannot run the JDK.
   */
  public Path newWorkingFolder() throws IOException, InterruptedException {
    Path work = Files.createTempDirectory(folder, "work ");
    Files.createSymbolicLink(work.resolve("flotilla"), work.relativize(home().resolve("bin/flotilla")));
    Files.createSymbolicLink(work.resolve("docs"), home().resolve("docs"));
    if (IS_ROOT) {
      Files.setAttribute(work, "unix:uid", USER);
    }
    boolean canRunJava = run(work, "test -x \"$JAVA_HOME/bin/java\"").status() == 0;
    assumeTrue(canRunJava || System.getenv("FLOTILLA_REQUIRE_LINTERS") != null, "needs a JDK that an ordinary user can run");
    assertThat(canRunJava).as("an ordinary user can run the JDK").isTrue();
    return work;
  }

  /** Runs a script of bash, which ends at the first command that fails. */
  public Cli.Result run(Path workingFolder, String script) throws IOException, InterruptedException {
    return Cli.run(builder(workingFolder, script));
  }

  /** The same script, for a caller that starts it and does not wait. */
  public ProcessBuilder builder(Path workingFolder, String script) {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      command.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--clear-groups"));
    }
    command.addAll(List.of("env", "-i", "PATH=" + folder.resolve("path"), "JAVA_HOME=" + System.getProperty("java.home"),
        "bash", "-ec", script));
    return new ProcessBuilder(command).directory(workingFolder.toFile());
  }

  /** Otherwise JUnit logs a warning for each link of the PATH when it deletes the folder. */
  public void deleteLinksToPrograms() throws IOException {
    for (File link : folder.resolve("path").toFile().listFiles()) {
      Files.delete(link.toPath());
    }
  }

  /** Maven may share its folder with the programs that the user needs. So the user's PATH is one folder of links. */
  private void linkProgramsExceptMaven() throws IOException {
    for (String programs : List.of("/usr/bin", "/bin")) {
      for (File program : new File(programs).listFiles((_, name) -> name.matches("(?!mvn)[\\w.-]+"))) {
        Path link = folder.resolve("path").resolve(program.getName());
        if (!Files.isSymbolicLink(link)) {
          Files.createSymbolicLink(link, program.toPath());
        }
      }
    }
  }
}
