package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.etcd.gateway.EtcdBackup;
import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.EtcdReply.ImportRefused;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.store.Saved;
import io.flotilla.etcd.wire.KvMessages.RangeResponse;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.WatchMessages.WatchCreateRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchResponse;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A backup is read while the history is compacted. It is then loaded in place of the deleted keys, while a node crashes
 * and each step arrives twice. No client sees a part of it, and no watcher goes on as if nothing had happened.
 */
final class RestoreScenario {
  private static final String WHOLE = "Whole imports";
  private static final long ATTEMPT = 7;
  private static final long JUMP = 1_000;

  private final World world;
  private final EtcdStory story;

  RestoreScenario(World world) {
    this.world = world;
    world.recordLimits().mix();
    story = new EtcdStory(world);
  }

  void play() {
    LeaseClient leases = new LeaseClient(story);
    story.expectSuccess(leases.grant(story.leader(), 1, 600));
    story.expectSuccess(story.kv.put(story.leader(), "leased", 1, 0));
    story.put(story.leader(), "a", "b", "c", "d", "e", "f", "a");
    List<Kv> saved = story.model.now();
    List<List<Saved>> pages = backUpDuringCompaction();
    require(send(new EtcdCommand.BeginImport(ATTEMPT, story.model.revision(), "")) instanceof ImportRefused, WHOLE,
        "an import drops keys");
    story.expectSuccess(story.kv.delete(story.leader(), KvClient.ALL));
    story.expectSuccess(leases.revoke(story.leader(), 1));
    long lastRevision = story.model.revision();
    EtcdCommand abandoned = new EtcdCommand.BeginImport(ATTEMPT - 1, lastRevision, "");
    send(abandoned);

    load(pages, abandoned);

    RangeResponse all = story.expectSuccess(story.call(story.leader(), Method.RANGE,
        KvClient.rangeOf(KvClient.ALL, 0, 0, false), RangeResponse.class));
    require(all.kvs().stream().map(Kv::of).toList().equals(saved) && story.state().leases() == 1, WHOLE,
        "the restore differs from %s", saved);
    expectWatcherToListAgain(lastRevision + JUMP / 2);
  }

  private List<List<Saved>> backUpDuringCompaction() {
    EtcdBackup backup = story.await(EtcdBackup.begin(story.group(story.follower()), 1, world::nowNanos)).orElseThrow();
    story.put(story.leader(), "f", "e", "g");
    story.expectSuccess(story.kv.compact(story.leader(), story.model.revision()));
    world.advance(EtcdStory.SWEEP_DELAY.multipliedBy(3));
    List<List<Saved>> pages = new ArrayList<>();
    do {
      Optional<List<Saved>> page =
          story.await(backup.nextPage().handle((items, _) -> Optional.ofNullable(items).map(List::<Saved>copyOf)));
      require(page.isPresent(), WHOLE, "a compaction has ended the backup");
      pages.add(page.get());
    } while (!pages.getLast().isEmpty());
    story.await(backup.end());
    story.compactAll();
    return pages;
  }

  private void load(List<List<Saved>> pages, EtcdCommand abandoned) {
    send(new EtcdCommand.BeginImport(ATTEMPT, story.state().revision(), ""));
    int crashAt = world.random().nextInt(pages.size());
    long sent = 0;
    for (int page = 0; page < pages.size(); page++) {
      if (page == crashAt) {
        Node leader = story.leader();
        leader.crash();
        leader.start();
      }
      EtcdCommand step = new EtcdCommand.LoadPage(ATTEMPT, sent, pages.get(page));
      require(Stream.of(step, step).map(this::send).allMatch(State.class::isInstance), WHOLE, "a page is refused");
      send(abandoned);
      sent += pages.get(page).size();
      boolean isClosed = story.await(story.call(story.leader(), Method.RANGE,
          KvClient.rangeOf(KvClient.ALL, 0, 0, false), RangeResponse.class))
          .error().isPresent();
      require(isClosed, WHOLE, "a client reads during the import");
    }
    send(new EtcdCommand.FinishImport(ATTEMPT, sent, story.model.revision() + JUMP));
    story.commands().stream().filter(EtcdCommand.ImportStep.class::isInstance).forEach(this::send);
  }

  /** The former cluster may have reached this revision after the backup. */
  private void expectWatcherToListAgain(long knownRevision) {
    List<WatchResponse> responses = new ArrayList<>();
    SimulatedCall<WatchResponse> call =
        story.open(story.leader(), Method.WATCH, Metadata.NONE, WatchResponse.class, responses::add);
    call.send(new WatchRequest(Optional.of(new WatchCreateRequest(new byte[1], new byte[1], knownRevision, false,
        List.of(), false, 0, false)), Optional.empty(), Optional.empty()));
    boolean isTold = world.kernel()
        .until(() -> responses.stream().anyMatch(response -> response.compactRevision() > 0), Duration.ofSeconds(5));
    require(isTold, "Rising revisions", "a watcher of the former cluster goes on at revision %d", knownRevision);
  }

  private EtcdReply send(EtcdCommand command) {
    return story.await(story.group(story.leader()).send(command, false));
  }
}
