package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.tree.Answer;
import io.flotilla.zookeeper.tree.Attachment;
import io.flotilla.zookeeper.tree.Caller;
import io.flotilla.zookeeper.tree.Position;
import io.flotilla.zookeeper.tree.Run;
import io.flotilla.zookeeper.tree.TreeChange;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.proto.ReplyHeader;

/**
 * Checks that the clients' histories are linearizable. The log only supplies the order of the writes. The model repeats them, and
 * each answer must equal the model's at the answer's zxid. That zxid must not be older than the request. A local read may be
 * older by a session timeout, but not older than its session's previous answer.
 */
final class TreeLaws {
  static final String LINEARIZABLE = "Linearizability";
  static final String BOUNDED_STALENESS = "Bounded staleness";
  static final String IN_ORDER = "Requests in order";
  static final String AT_MOST_ONCE = "At most once";
  static final String EPHEMERALS = "Ephemeral znodes";
  static final String LIFETIMES = "Containers and TTLs";
  static final String WHOLE_IMPORTS = "Whole imports";
  /** The root, {@code /zookeeper} and its two children. */
  private static final int BUILT_IN_ZNODES = 4;
  /** The addition covers the tick of a client, and the drift of clocks. */
  private static final Duration MAX_AGE = SessionLaws.TIMEOUT.plusMillis(200);

  final History history = new History();
  final SessionLaws sessions;
  private final World world;
  private final boolean hasLocalReads;
  private final NavigableMap<Long, Long> zxidByNanos = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
  private final List<Call> calls = new ArrayList<>();
  /** For each session, the number of its latest call that has an effect or an answer. */
  private final Map<Long, Integer> settled = new HashMap<>();
  private final List<TreeCommand> commands = new ArrayList<>();
  private Optional<ModelTree> imported = Optional.empty();
  private Optional<UnaryOperator<ModelTree>> subtree = Optional.empty();
  private boolean isImporting;

  TreeLaws(World world, boolean hasLocalReads) {
    this.world = world;
    this.hasLocalReads = hasLocalReads;
    sessions = new SessionLaws(world);
  }

  /** All commands that have been applied, in their order. */
  List<TreeCommand> commands() {
    return commands;
  }

  /** The next import that ends must leave this tree. */
  void expectImport(ModelTree tree) {
    imported = Optional.of(tree);
  }

  /** The next import that ends must add the source's znodes from {@code top} down. */
  void expectSubtree(ModelTree source, String top) {
    subtree = Optional.of(tree -> tree.withSubtree(source, top));
  }

  // The clients' side

  /** Returns the call's frame. It ends with the call's number, which servers ignore. So the call can be recognized in the log. */
  byte[] onSent(Call call, long sessionId) {
    calls.add(call);
    call.number = calls.size();
    call.sessionId = sessionId;
    call.leastZxid = isLocalRead(call.op) ? zxidByNanos.floorEntry(world.nowNanos() - MAX_AGE.toNanos()).getValue() : history.zxid();
    if (call.op instanceof Op.CloseSession) {
      sessions.onClosing(sessionId);
    }
    byte[] body = Wire.write(call.op.records());
    return ByteBuffer.allocate(body.length + 3 * Integer.BYTES)
        .putInt(xidOf(call)).putInt(call.op.opcode()).put(body).putInt(call.number).array();
  }

  private boolean isLocalRead(Op op) {
    return hasLocalReads && !(op instanceof Op.Write || op instanceof Op.Sync || op instanceof Op.CloseSession);
  }

  static int xidOf(Call call) {
    return call.op instanceof Op.SetWatches ? Wire.SET_WATCHES_XID : call.number;
  }

  /** {@code lastZxid} is that of the client's previous answer. */
  void onAnswer(Call call, ReplyHeader header, byte[] body, long lastZxid) {
    long zxid = header.getZxid();
    settled.merge(call.sessionId, call.number, Math::max);
    if (header.getErr() == Wire.FULL) {
      require(call.op instanceof Op.Write && call.effect.isEmpty(), LINEARIZABLE, "%s is refused by a full group", call);
      return;
    }
    require(zxid >= call.leastZxid, isLocalRead(call.op) ? BOUNDED_STALENESS : LINEARIZABLE,
        "%s must see zxid %d, but has an answer of %d", call, call.leastZxid, zxid);
    require(zxid >= lastZxid + (call.effect.isPresent() ? 1 : 0), IN_ORDER, "%s has zxid %d after %d", call, zxid, lastZxid);
    ModelTree.Outcome expected = call.effect.orElseGet(() -> history.at(zxid).answer(call.op, ModelTree.Moment.NONE));
    long expectedZxid = expected.next().map(ModelTree::zxid).orElse(zxid);
    int error = call.op instanceof Op.RemoveWatches ? Wire.OK : header.getErr(); // WatchLaw checks this code.
    require(zxid == expectedZxid && error == expected.error() && Arrays.equals(body, Wire.write(expected.body())), LINEARIZABLE,
        "%s has zxid %d and error %d, but the model answers with %d, %d and %.300s", call, zxid, error, expectedZxid,
        expected.error(), expected.body());
    if (call.op instanceof Op.CloseSession) {
      sessions.requireEnded(call.sessionId);
    }
  }

  // The log's side

  /** The first replica has applied a command. {@code tree} answers queries from its state after that. */
  void onApplied(TreeCommand command, TreeReply reply, long timeMillis, Function<TreeQuery, TreeReply> tree) {
    commands.add(command);
    TreeReply.Summary summary = (TreeReply.Summary) tree.apply(new TreeQuery.Summarize());
    if (command instanceof TreeCommand.Write write && reply instanceof TreeReply.Answers(var answers)) {
      onRun(write, answers, timeMillis);
    } else if (command instanceof TreeCommand.WriteAndRead mixed && reply instanceof TreeReply.Answers(var answers)) {
      onRun(mixed.write(), answers, timeMillis);
    } else if (reply instanceof TreeReply.Attached attached) {
      require(!isImporting, WHOLE_IMPORTS, "a session begins during an import");
      sessions.onAttached(attached.attachment().sessionId());
    } else if (reply instanceof TreeReply.ImportState && subtree.isPresent()) {
      if (command instanceof TreeCommand.FinishImport) {
        history.add(subtree.get().apply(history.latest()));
        subtree = Optional.empty();
      }
    } else if (reply instanceof TreeReply.ImportState state) {
      isImporting = state.attempt().isLoading();
      imported.filter(_ -> command instanceof TreeCommand.FinishImport && history.zxid() == 0).ifPresent(history::add);
    } else if (command instanceof TreeCommand.Close || command instanceof TreeCommand.Sweep) {
      onEndings(summary.zxid(), timeMillis, tree);
    } else if (command instanceof TreeCommand.RaiseZxid(long zxid)) {
      onEndings(history.zxid() + sessions.alive().size() - summary.sessions(), timeMillis, tree);
      if (history.zxid() < zxid && sessions.alive().isEmpty()) {
        history.add(history.latest().withZxid(zxid));
      }
    }
    compare(summary);
    zxidByNanos.put(world.nowNanos(), history.zxid());
  }

  private void onRun(TreeCommand.Write write, List<Answer> answers, long timeMillis) {
    for (int i = 0; i < answers.size(); i++) {
      if (answers.get(i).zxid() > history.zxid()) {
        byte[] body = write.run().operations().get(i).body();
        Call call = calls.get(ByteBuffer.wrap(body).getInt(body.length - Integer.BYTES) - 1);
        onEffect(call, new ModelTree.Moment(call.sessionId, write.wallMillis(), timeMillis));
      }
    }
  }

  private void onEffect(Call call, ModelTree.Moment moment) {
    require(call.effect.isEmpty(), AT_MOST_ONCE, "%s takes effect again", call);
    int latest = settled.getOrDefault(call.sessionId, 0);
    require(call.number > latest, IN_ORDER, "%s takes effect after call %d", call, latest);
    settled.put(call.sessionId, call.number);
    require(sessions.alive().contains(call.sessionId), EPHEMERALS, "%s takes effect after the end of its session", call);
    ModelTree.Outcome outcome = history.latest().answer(call.op, moment);
    require(outcome.next().isPresent(), LINEARIZABLE, "%s changes the tree, but fails in the model", call);
    call.effect = Optional.of(outcome);
    history.add(outcome.next().get());
  }

  /** Each zxid ends a session or a znode. The first znode that it deletes shows which one. */
  private void onEndings(long upToZxid, long timeMillis, Function<TreeQuery, TreeReply> tree) {
    List<Long> gone = sessions.alive().stream().filter(id -> isGone(id, tree)).toList();
    gone.forEach(sessions::onEnded);
    while (history.zxid() < upToZxid) {
      ModelTree model = history.latest();
      TreeReply.Page page = (TreeReply.Page) tree.apply(new TreeQuery.ChangesAfter(Position.after(model.zxid())));
      Optional<String> deleted = page.changes().stream().filter(change -> change.zxid() == model.zxid() + 1)
          .map(TreeChange::path).findFirst();
      long owner = deleted.map(model::ownerOf).orElse(0L);
      if (deleted.isEmpty()) {
        history.add(model.without(List.of(), timeMillis));
      } else if (owner != 0) {
        require(gone.contains(owner), EPHEMERALS, "%.200s is deleted while its session is alive", deleted.get());
        history.add(model.withoutSession(owner, timeMillis));
      } else {
        require(model.isDue(deleted.get(), timeMillis), LIFETIMES, "%s is deleted before its time", deleted.get());
        history.add(model.without(List.of(deleted.get()), timeMillis));
      }
    }
  }

  /** No connection has this epoch. So the tree answers whether the session exists. */
  private static boolean isGone(long sessionId, Function<TreeQuery, TreeReply> tree) {
    Run nothing = new Run(new Attachment(sessionId, -1), new Caller(List.of(), false), 0, List.of());
    return tree.apply(new TreeQuery.Read(nothing)) instanceof TreeReply.Expired;
  }

  private void compare(TreeReply.Summary summary) {
    ModelTree model = history.latest();
    List<Long> owners = model.paths().stream().map(model::ownerOf).filter(owner -> owner != 0).toList();
    require(sessions.alive().containsAll(owners) && summary.ephemerals() == owners.size(), EPHEMERALS,
        "the sessions are %s, the model has znodes of %s, and the tree is %s", sessions.alive(), owners, summary);
    boolean isEqual = summary.zxid() == model.zxid() && summary.znodes() == BUILT_IN_ZNODES + model.paths().size()
        && summary.sessions() == sessions.alive().size();
    require(isEqual, LINEARIZABLE, "the tree is %s, but the model has %.300s at zxid %d", summary, model.paths(), model.zxid());
  }
}
