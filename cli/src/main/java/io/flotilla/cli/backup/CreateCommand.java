package io.flotilla.cli.backup;

import io.flotilla.backup.BackupSummary;
import io.flotilla.cli.common.CommandFailedException;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla backup create}. */
@Command(name = "create",
    description = "Saves all keys of one moment, the names, ZooKeeper's tree and etcd's keys, while the cluster runs. Needs admin.")
final class CreateCommand implements Callable<Integer> {
  private static final int ATTEMPTS = 3;
  /** A node tries several times to hold all groups before it answers. */
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Parameters(paramLabel = "FILE", description = "the new file, such as shop.gz")
  private Path file;

  @Option(names = "--keys-only", description = "accept that the backup lacks the groups of your own state machines")
  private boolean keysOnly;

  @Option(names = "--without-tree", description = "leave out ZooKeeper's tree")
  private boolean withoutTree;

  @Option(names = "--without-etcd", description = "leave out etcd's keys")
  private boolean withoutEtcd;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException {
    BackupSummary summary = create(endpoints.open(ANSWER_LIMIT), spec.commandLine().getErr());
    spec.commandLine().getOut().println(json ? BackupFiles.jsonOf(summary)
        : "%s has %s.".formatted(InputFile.nameOf(file), BackupFiles.describe(summary)));
    return 0;
  }

  /** All attempts have the same id. Otherwise one whose node has died would block the next one for a minute. */
  private BackupSummary create(Endpoints nodes, PrintWriter err) throws IOException {
    Endpoints.Request request = Endpoints.Request.get("/v1/backup?id=" + UUID.randomUUID() + (keysOnly ? "&keys-only=true" : "")
        + (withoutTree ? "&without-tree=true" : "") + (withoutEtcd ? "&without-etcd=true" : ""));
    for (int attempt = 1;; attempt++) {
      try (NewBackupFile target = NewBackupFile.create(file);
          InputStream body = nodes.download(request, headers -> sayWhatIsLeftOut(headers, err))) {
        try {
          copy(body, target, err);
          return target.commit(err);
        } catch (IOException broken) {
          if (attempt == ATTEMPTS) {
            throw new CommandFailedException("the backup broke off %d times (%s); the node's log has the reason"
                .formatted(ATTEMPTS, broken.getMessage()), broken);
          }
          err.println("The backup broke off (%s). Starting again.".formatted(broken.getMessage()));
          err.flush();
        }
      }
    }
  }

  private static void sayWhatIsLeftOut(Map<String, String> headers, PrintWriter err) {
    String leftOut = headers.getOrDefault("flotilla-left-out", "");
    if (leftOut.contains("files")) {
      err.println("The backup leaves out the files and the S3 keys. Copy the files with an S3 client, such as 'rclone sync'.");
    }
    if (leftOut.contains("registers")) {
      err.println("The backup leaves out the registers. Copy them with 'flotilla register list', 'get' and 'put'.");
    }
    err.flush();
  }

  private static void copy(InputStream body, NewBackupFile target, PrintWriter err) throws IOException {
    try (ProgressDisplay progress = new ProgressDisplay(err, "saving", ProgressDisplay.Unit.BYTES, ProgressDisplay.UNKNOWN)) {
      progress.counting(body).transferTo(target.out());
    }
  }
}
