package io.flotilla.cli.backup;

import static io.flotilla.cli.common.Json.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BadFileException;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/** Verifies and describes backups, for all subcommands. */
public final class BackupFiles {
  private BackupFiles() {}

  /** Reads the whole file, and shows the progress. A failure names the file, the line and the reason. */
  public static BackupSummary verify(Path file, PrintWriter err) throws IOException {
    return verifyContents(file, err).summary();
  }

  /** The same, with the tally of the files. */
  static Contents verifyContents(Path file, PrintWriter err) throws IOException {
    try (ProgressDisplay progress = ProgressDisplay.ofFile(err, "verifying", file);
        BackupReader reader = BackupReader.open(progress.counting(InputFile.open(file)))) {
      return Contents.read(reader, _ -> { });
    } catch (BadFileException bad) {
      throw new CommandFailedException(InputFile.nameOf(file) + ": " + bad.getMessage(), bad);
    }
  }

  /** Such as "2 keys (14 B) and 1 name, from 2030-01-31T12:00:00Z". */
  public static String describe(BackupSummary summary) {
    return describe(summary, summary.header().treeZxid().isPresent(), summary.header().etcdRevision().isPresent(),
        List.of());
  }

  static String describe(BackupSummary summary, boolean withTree, boolean withEtcd, List<String> parts) {
    return "%s (%s)%s%s%s and %s, from %s"
        .formatted(Quantities.count(summary.keys(), "key"), Quantities.bytes(summary.bytes()),
        withTree ? ", " + describeTree(summary) : "", withEtcd ? ", " + describeEtcd(summary) : "",
        parts.stream().map(part -> ", " + part).collect(Collectors.joining()),
        Quantities.count(summary.names(), "name"), timeOf(summary));
  }

  static String describeTree(BackupSummary summary) {
    return "%s (%s)".formatted(Quantities.count(summary.znodes().znodes(), "znode"), Quantities.bytes(summary.znodeBytes()));
  }

  static String describeEtcd(BackupSummary summary) {
    return "%s of etcd (%s)"
        .formatted(Quantities.count(summary.etcd().keys(), "key"), Quantities.bytes(summary.etcd().bytes()));
  }

  static Instant timeOf(BackupSummary summary) {
    return summary.header().time().truncatedTo(ChronoUnit.SECONDS);
  }

  public static ObjectNode jsonOf(BackupSummary summary) {
    ObjectNode json = JSON.createObjectNode().put("time", summary.header().time().toString()).put("version", summary.header().version())
        .put("revision", summary.header().revision()).put("keys", summary.keys()).put("bytes", summary.bytes())
        .put("names", summary.names()).put("sha256", summary.sha256());
    summary.header().treeZxid().ifPresent(zxid -> json.putObject("tree").put("znodes", summary.znodes().znodes())
        .put("bytes", summary.znodeBytes()).put("zxid", zxid));
    summary.header().etcdRevision().ifPresent(revision -> json.putObject("etcd").put("keys", summary.etcd().keys())
        .put("leases", summary.etcd().leases()).put("bytes", summary.etcd().bytes()).put("revision", revision));
    return json;
  }

  static BackupSummary read(Path file, PrintWriter err) throws IOException {
    try (ProgressDisplay progress = ProgressDisplay.ofFile(err, "verifying", file);
        BackupReader reader = BackupReader.open(progress.counting(InputFile.open(file)))) {
      return reader.summary();
    }
  }
}
