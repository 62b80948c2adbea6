package io.flotilla.simulation.scenario.zookeeper;

import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.transfer.TreeImports;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Tally;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.tree.Znode;
import io.flotilla.zookeeper.tree.ZnodeKind;
import io.flotilla.zookeeper.wire.Acl;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.zookeeper.data.Stat;

/**
 * The node of an import crashes, and a second import with other data takes over. Between its pages, nodes restart and the commands
 * of the first import arrive again. A client tries to connect all the time, and must see nothing but the whole second tree.
 */
final class ImportScenario {
  private static final List<String> PATHS = List.of("/a", "/a/x", "/a/x/z", "/a/y", "/b", "/c");
  private static final int PAGE_ZNODES = 2;

  private final World world;
  private final ZooKeeperStory story;

  ImportScenario(World world) {
    this.world = world;
    story = new ZooKeeperStory(world, ZooKeeperStory.Setup.USUAL.withConfig("flotilla.raft.snapshot-after-entries = 3"));
  }

  void play() {
    Node first = story.follower(0);
    long abandoned = begin(first);
    List<SavedZnode> old = znodesOf(source());
    run(first, imports -> imports.load(abandoned, 0, old.subList(0, PAGE_ZNODES)));
    restart(first);
    List<TreeCommand> late = List.copyOf(story.laws.commands());
    SimulatedClient client = story.newClient(List.copyOf(world.nodes()));
    story.expect(() -> client.losses().contains(CloseReason.IMPORTING), "the client is not refused");

    ModelTree source = source();
    story.laws.expectImport(source);
    load(begin(story.follower(0)), source, late);
    story.awaitIdle(client);
    story.call(client, story.set("/a"), new Op.Create("/a/", Op.Mode.SEQUENTIAL));
    story.repeatAll(TreeCommand.ImportStep.class);
    story.end();
  }

  /**
   * A node stalls with the first step of an import. The client repeats the step at another node, and gives up. The stalled node
   * wakes up during the next import.
   */
  void stalledBegin() {
    Node stalled = story.follower(0);
    Node other = story.follower(1);
    TreeReply.ImportState seen = run(other, TreeImports::state);
    var named = new TreeCommand.BeginImport(seen.attempt().number() + 1, seen.zxid(), world.random().nextLong());
    stalled.pause();
    CompletionStage<TreeOutcome> late = new TreeImports(story.tree(stalled), ZooKeeperStory.LIMIT).begin(named);
    run(other, imports -> imports.begin(named));
    run(other, imports -> imports.giveUp(named.attempt()));

    ModelTree source = source();
    story.laws.expectImport(source);
    List<SavedZnode> znodes = znodesOf(source);
    long attempt = begin(other);
    run(other, imports -> imports.load(attempt, 0, znodes));
    stalled.resume();
    world.kernel().await(late);
    run(other, imports -> imports.finish(attempt, tallyOf(znodes), source.zxid()));
    story.end();
  }

  /**
   * A subtree is loaded while the leader restarts, and while a client writes and watches. A client takes the target meanwhile, so
   * the first end is refused.
   */
  void subtree() {
    SimulatedClient client = story.connect(story.follower(0));
    story.call(client, new Op.Create("/other", Op.Mode.PERSISTENT));
    ModelTree source = source();
    List<SavedZnode> znodes = znodesOf(source).stream().filter(znode -> znode.path().startsWith("/a")).toList();
    story.laws.expectSubtree(source, "/a");
    run(story.leader(), imports -> imports.beginSubtree(new TreeCommand.BeginSubtreeImport(1, 1, "/a", false)));
    for (int after = 0; after < znodes.size(); after += PAGE_ZNODES) {
      int loaded = after;
      run(story.follower(1), imports -> imports.load(1, loaded, znodes.subList(loaded, loaded + PAGE_ZNODES)));
      restart(story.leader());
      client.send(story.set("/other"));
      story.awaitIdle(client);
    }
    story.create(story.connect(story.leader()), Op.Mode.PERSISTENT, "/a");
    TreeImports imports = new TreeImports(story.tree(story.leader()), ZooKeeperStory.LIMIT);
    TreeOutcome outcome = world.kernel().await(imports.finish(1, tallyOf(znodes), source.zxid()));
    world.check(outcome instanceof TreeOutcome.Replied(TreeReply.ImportRefused _), TreeLaws.WHOLE_IMPORTS,
        "the import into an existing znode ends with %s", outcome);

    story.call(client, new Op.Delete("/a", Wire.ANY_VERSION), new Op.AddWatch("/", true));
    client.send(story.set("/other"));
    run(story.follower(0), finishing -> finishing.finish(1, tallyOf(znodes), source.zxid()));
    story.awaitIdle(client);
    story.call(client, story.set("/a/x"), new Op.Create("/a/", Op.Mode.SEQUENTIAL));
    story.repeatAll(TreeCommand.ImportStep.class);
    story.end();
  }

  private void load(long attempt, ModelTree source, List<TreeCommand> late) {
    List<SavedZnode> znodes = znodesOf(source);
    int crashAt = PAGE_ZNODES * (1 + world.random().nextInt(2));
    for (int after = 0; after < znodes.size(); after += PAGE_ZNODES) {
      int loaded = after;
      if (loaded == crashAt) {
        world.nodes().forEach(this::restart);
      }
      late.forEach(command -> world.kernel().await(story.repeat(story.leader(), command)));
      run(story.leader(), imports -> imports.load(attempt, loaded, znodes.subList(loaded, loaded + PAGE_ZNODES)));
    }
    Tally sent = tallyOf(znodes);
    Node leader = story.leader();
    world.after(Duration.ofNanos(world.random().nextInt(1_000_000)), () -> restart(leader));
    run(story.follower(0), imports -> imports.finish(attempt, sent, source.zxid()));
  }

  private long begin(Node node) {
    return run(node, imports -> imports.begin(world.random().nextLong())).attempt().number();
  }

  private TreeReply.ImportState run(Node node, Function<TreeImports, CompletionStage<TreeOutcome>> step) {
    TreeOutcome outcome = world.kernel().await(step.apply(new TreeImports(story.tree(node), ZooKeeperStory.LIMIT)));
    if (outcome instanceof TreeOutcome.Replied(TreeReply.ImportState state)) {
      return state;
    }
    throw new LawBroken(TreeLaws.WHOLE_IMPORTS, "a step of the import ends with " + outcome);
  }

  private void restart(Node node) {
    node.crash();
    node.start();
  }

  /** A tree as ZooKeeper could have it. Its last zxid has no changes, as an import has none. */
  private ModelTree source() {
    ModelTree tree = ModelTree.empty();
    for (String path : PATHS) {
      for (Op write : List.of(new Op.Create(path, Op.Mode.PERSISTENT), story.set(path))) {
        tree = tree.answer(write, new ModelTree.Moment(0, 1_000 + tree.zxid(), 0)).next().orElseThrow();
      }
    }
    return tree.without(List.of(), 0);
  }

  /** No child was deleted, so the version of the children is the number of creates. */
  private static List<SavedZnode> znodesOf(ModelTree tree) {
    return tree.paths().stream().map(path -> {
      Stat stat = tree.stat(path).orElseThrow();
      return new SavedZnode(path, Optional.of(tree.dataOf(path)), Acl.OPEN, ZnodeKind.PERSISTENT,
          new Znode.Stamp(stat.getCzxid(), stat.getCtime()), new Znode.Stamp(stat.getMzxid(), stat.getMtime()), stat.getVersion(),
          stat.getAversion(), stat.getCversion(), stat.getPzxid(), 0);
    }).toList();
  }

  private static Tally tallyOf(List<SavedZnode> znodes) {
    Tally tally = Tally.EMPTY;
    for (SavedZnode znode : znodes) {
      tally = tally.plus(znode);
    }
    return tally;
  }
}
