package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.cli.common.CommandFailedException;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Quantities;
import io.flotilla.cli.common.Retries;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.terminal.Interruption;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla kv import}. */
@Command(name = "import", description = "Writes the keys of an export, a backup, etcd or Consul. Checks all input first.",
    footer = {"", "Examples:",
      "  flotilla kv import config.jsonl",
      "  flotilla kv import shop.gz --prefix config/ --to-prefix old-config/",
      "  etcdctl get '' --prefix -w json | flotilla kv import --from etcd -",
      "  consul kv export | flotilla kv import --from consul -",
      "", "Keys with a lease are skipped. An import is not atomic, but can be repeated."})
public final class ImportCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Parameters(paramLabel = "FILE", description = "the keys, gzipped or not; '-': standard input")
  private Path file;

  @Option(names = "--from", defaultValue = "flotilla", paramLabel = "PROGRAM",
      description = "what wrote the input: flotilla, etcd or consul (default: ${DEFAULT-VALUE})")
  private Formats.Origin origin;

  @Option(names = "--prefix", defaultValue = "", paramLabel = "P", description = "only keys with this prefix")
  private String prefix;

  @Option(names = "--to-prefix", paramLabel = "Q", description = "replace the prefix P of each key by Q")
  private String toPrefix;

  @Option(names = "--overwrite", description = "replace the values of existing keys")
  private boolean overwrites;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    RemoteStore store = new RemoteStore(new Retries(endpoints.open(), Retries.USUAL_LIMIT, err()));
    try (Spool spool = new Spool(Spool.usualFolder())) {
      Import work = new Import(spool, store, overwrites, err());
      Selection selection;
      try {
        selection = read(spool);
        work.check();
      } catch (IOException | CommandFailedException failure) {
        throw new CommandFailedException(reasonOf(failure) + "\nNothing was imported.", failure);
      }
      if (!Interruption.reaching(() -> write(work, spool.count()))) {
        return 1;
      }
      spec.commandLine().getOut().println(json ? jsonOf(work, selection) : textOf(work, selection));
      return 0;
    }
  }

  private Selection read(Spool spool) throws IOException {
    Duplicates duplicates = new Duplicates(Runtime.getRuntime().maxMemory() / 4);
    Selection selection = new Selection(prefix, found -> {
      Entry entry = toPrefix == null ? found : moved(found);
      duplicates.note(entry.key());
      spool.add(entry);
    });
    try (ProgressDisplay progress = ProgressDisplay.ofFile(err(), "reading", file)) {
      Formats.read(progress.counting(InputFile.open(file)), origin, selection);
    }
    if (spool.count() == 0 && !prefix.isEmpty()) {
      throw new BadFileException(whyNone(selection));
    }
    duplicates.requireNone(spool);
    return selection;
  }

  private Entry moved(Entry entry) throws BadFileException {
    byte[] key = (toPrefix + entry.key().toString().substring(prefix.length())).getBytes(StandardCharsets.UTF_8);
    if (key.length < KvLimits.MIN_KEY_BYTES || key.length > KvLimits.MAX_KEY_BYTES) {
      throw entry.refused("with --to-prefix, the key has %s bytes: must have %s to %s"
          .formatted(key.length, KvLimits.MIN_KEY_BYTES, KvLimits.MAX_KEY_BYTES));
    }
    return new Entry(entry.place(), new Key(key), entry.value());
  }

  private String whyNone(Selection selection) {
    if (selection.leased() > 0) {
      return "all selected keys have a lease, and an import skips those";
    }
    return selection.outside() == 0 ? "the input has no keys" : "the input has %s, but none with the prefix %s"
        .formatted(Quantities.count(selection.outside(), "key"), Fields.quoted(prefix));
  }

  /** Prints a failure itself, because after Ctrl-C the process ends as soon as this returns. */
  private boolean write(Import work, long keys) {
    try {
      work.write();
      return true;
    } catch (IOException | CommandFailedException failure) {
      err().println(Thread.currentThread().isInterrupted() ? "Interrupted." : reasonOf(failure));
      err().println(String.format(Locale.ROOT,
          "The import has stopped after at least %,d of %s. The same command continues it.",
          work.done(), Quantities.count(keys, "key")));
      return false;
    }
  }

  private String reasonOf(Exception failure) {
    return switch (failure) {
      case BadFileException bad -> InputFile.nameOf(file) + ": " + bad.getMessage();
      case FileSystemException refused -> CommandFailedException.describe(refused);
      default -> failure.getMessage();
    };
  }

  private static JsonNode jsonOf(Import work, Selection selection) {
    return JSON.createObjectNode().put("created", work.created()).put("replaced", work.replaced())
        .put("unchanged", work.unchanged()).put("outsidePrefix", selection.outside())
        .put("skippedLeases", selection.leased()).put("droppedFlags", selection.flagged());
  }

  private static String textOf(Import work, Selection selection) {
    return String.format(Locale.ROOT, "Imported %s: %,d created, %,d replaced, %,d unchanged.",
        Quantities.count(work.done(), "key"), work.created(), work.replaced(), work.unchanged())
        + note("\nSkipped %s outside the prefix.", selection.outside())
        + note("\nSkipped %s with a lease.", selection.leased())
        + note("\nDropped the flags of %s.", selection.flagged());
  }

  private static String note(String format, long keys) {
    return keys == 0 ? "" : format.formatted(Quantities.count(keys, "key"));
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
