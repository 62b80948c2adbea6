package io.flotilla.simulation.scenario.restore;

import io.flotilla.backup.EtcdLines;
import io.flotilla.backup.calls.EtcdCalls;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.Import;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.Locale;

/** Does what the routes under {@code /v1/etcd/import} do. */
record SimulatedEtcdCalls(SimulatedCommand command) implements EtcdCalls {
  /** So even a few small keys need several pages. */
  private static final int PAGE_BYTES = 400;

  @Override
  public ImportState state(String otherwise) {
    return stateOf(command.call(node -> Shelves.etcdAt(node).state(GroupRequest.Kind.QUERY)));
  }

  @Override
  public ImportState begin(ImportState seen, String source) {
    return send(new EtcdCommand.BeginImport(1 + (command.randomLong() >>> 2), seen.revision(), source));
  }

  @Override
  public void load(long attempt, long after, byte[] lines) throws IOException {
    send(new EtcdCommand.LoadPage(attempt, after, EtcdLines.read(lines)));
  }

  @Override
  public long finish(long attempt, long items, long revision) {
    return command.reached("open etcd", send(new EtcdCommand.FinishImport(attempt, items, revision)).revision());
  }

  @Override
  public boolean giveUp(long attempt) {
    return send(new EtcdCommand.GiveUpImport(attempt)).attempt() == attempt;
  }

  private ImportState send(EtcdCommand step) {
    EtcdReply reply = command.call(node -> Shelves.etcdAt(node).send(step, step instanceof EtcdCommand.LoadPage));
    if (reply instanceof EtcdReply.ImportRefused(String reason)) {
      throw new CommandFailedException(reason);
    }
    return stateOf((EtcdReply.State) reply);
  }

  private static ImportState stateOf(EtcdReply.State state) {
    Import latest = state.latestImport();
    return new ImportState(latest.attempt(), latest.source(), latest.phase().name().toLowerCase(Locale.ROOT), state.revision(),
        state.usage().keys(), state.leases(), PAGE_BYTES);
  }
}
