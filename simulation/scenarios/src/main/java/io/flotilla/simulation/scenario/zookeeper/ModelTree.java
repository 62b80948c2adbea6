package io.flotilla.simulation.scenario.zookeeper;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.jute.Record;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.Create2Response;
import org.apache.zookeeper.proto.ErrorResponse;
import org.apache.zookeeper.proto.ExistsResponse;
import org.apache.zookeeper.proto.GetChildren2Response;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.SetDataResponse;
import org.apache.zookeeper.proto.SyncResponse;

/**
 * The znodes at one zxid, in a sorted map. A write makes a copy. The model knows no ACLs and no invalid paths, and its root has no
 * other children than those that clients create.
 */
final class ModelTree {
  static final Duration CONTAINER_DELAY = Duration.ofMillis(600);

  /** The circumstances of a write: its session, the gateway's wall clock, and the group's time. */
  record Moment(long sessionId, long wallMillis, long timeMillis) {
    static final Moment NONE = new Moment(0, 0, 0);
  }

  /** What a request must answer. A successful write also has the next tree. */
  record Outcome(int error, List<Record> body, Optional<ModelTree> next) {
    static Outcome of(int error, Record... body) {
      return new Outcome(error, List.of(body), Optional.empty());
    }
  }

  /** The last change of a znode's data or of its children, and the number of such changes. */
  private record Revision(int version, long zxid, long wallMillis, long timeMillis) {}

  private record Znode(Op.Mode mode, long owner, Revision created, String data, Revision ofData, Revision ofChildren,
      int creates) {
    byte[] bytes() {
      return data.getBytes(StandardCharsets.UTF_8);
    }
  }

  private static final class Refused extends Exception {
    private static final long serialVersionUID = 1;
    private final int error;

    Refused(int error) {
      super(null, null, false, false);
      this.error = error;
    }
  }

  private final long zxid;
  private final NavigableMap<String, Znode> znodes;
  private final Moment moment;
  private final List<Event> changes = new ArrayList<>();

  private ModelTree(long zxid, NavigableMap<String, Znode> znodes, Moment moment) {
    this.zxid = zxid;
    this.znodes = znodes;
    this.moment = moment;
  }

  static ModelTree empty() {
    Revision first = new Revision(0, 0, 0, 0);
    return new ModelTree(0, new TreeMap<>(Map.of("/", new Znode(Op.Mode.PERSISTENT, 0, first, "", first, first, 0))),
        Moment.NONE);
  }

  long zxid() {
    return zxid;
  }

  /** The changes that have this tree's zxid. */
  List<Event> changes() {
    return changes;
  }

  /** All but the root. */
  List<String> paths() {
    return List.copyOf(znodes.tailMap("/", false).keySet());
  }

  /** The session of an ephemeral znode, otherwise 0. */
  long ownerOf(String path) {
    return stat(path).map(Stat::getEphemeralOwner).orElse(0L);
  }

  byte[] dataOf(String path) {
    return znodes.get(path).bytes();
  }

  Optional<Stat> stat(String path) {
    return Optional.ofNullable(znodes.get(path)).map(znode -> new Stat(znode.created.zxid, znode.ofData.zxid,
        znode.created.wallMillis, znode.ofData.wallMillis, znode.ofData.version, znode.ofChildren.version, 0, znode.owner,
        znode.data.length(), children(path).size(), znode.ofChildren.zxid));
  }

  private List<String> children(String path) {
    return znodes.subMap(path + "/", path + "0").keySet().stream().map(below -> below.substring(path.length() + 1))
        .filter(name -> !name.contains("/")).toList();
  }

  /** Whether the znode is a container or has a TTL, and may end at this time of the group. */
  boolean isDue(String path, long timeMillis) {
    Znode znode = znodes.get(path);
    return znode != null && children(path).isEmpty() && switch (znode.mode) {
      case CONTAINER -> znode.creates > 0 && timeMillis - znode.ofChildren.timeMillis >= CONTAINER_DELAY.toMillis();
      case TTL -> timeMillis - znode.ofData.timeMillis >= Op.TTL_MILLIS;
      case PERSISTENT, EPHEMERAL, SEQUENTIAL, EPHEMERAL_SEQUENTIAL -> false;
    };
  }

  ModelTree withoutSession(long sessionId, long timeMillis) {
    return without(paths().stream().filter(path -> ownerOf(path) == sessionId).toList(), timeMillis);
  }

  ModelTree without(List<String> paths, long timeMillis) {
    ModelTree next = next(new Moment(0, 0, timeMillis));
    paths.forEach(next::remove);
    return next;
  }

  ModelTree withZxid(long raised) {
    return new ModelTree(raised, new TreeMap<>(znodes), Moment.NONE);
  }

  /** The next tree, which also has the source's znodes from {@code top} down. It has reached the source's zxid. */
  ModelTree withSubtree(ModelTree source, String top) {
    ModelTree next = new ModelTree(Math.max(zxid + 1, source.zxid), new TreeMap<>(znodes), Moment.NONE);
    next.copy(source, top);
    next.changeChildren(parentOf(top), 1);
    source.paths().stream().filter(path -> path.startsWith(top + "/")).sorted(Comparator.comparing(ModelTree::parentOf))
        .forEach(path -> next.copy(source, path));
    return next;
  }

  private void copy(ModelTree source, String path) {
    znodes.put(path, source.znodes.get(path));
    changes.add(new Event(zxid, Event.Type.CREATED, path));
    if (!source.children(path).isEmpty()) {
      changes.add(new Event(zxid, Event.Type.CHILDREN_CHANGED, path));
    }
  }

  private ModelTree next(Moment ofWrite) {
    return new ModelTree(zxid + 1, new TreeMap<>(znodes), ofWrite);
  }

  Outcome answer(Op op, Moment ofWrite) {
    try {
      return switch (op) {
        case Op.Multi(var parts) -> next(ofWrite).multi(parts);
        case Op.Write write -> {
          ModelTree next = next(ofWrite);
          yield new Outcome(Wire.OK, next.write(write), Optional.of(next));
        }
        case Op.Exists(var path, var _) -> Outcome.of(Wire.OK, new ExistsResponse(existingStat(path)));
        case Op.GetData(var path, var _) ->
            Outcome.of(Wire.OK, new GetDataResponse(existing(path).bytes(), existingStat(path)));
        case Op.GetChildren(var path, var _) -> Outcome.of(Wire.OK, new GetChildren2Response(children(path), existingStat(path)));
        case Op.Sync(var path) -> Outcome.of(Wire.OK, new SyncResponse(path));
        case Op.AddWatch _ -> Outcome.of(Wire.OK, new ErrorResponse(Wire.OK));
        case Op.RemoveWatches _, Op.SetWatches _, Op.CloseSession _ -> Outcome.of(Wire.OK);
      };
    } catch (Refused refused) {
      return Outcome.of(refused.error);
    }
  }

  private Outcome multi(List<Op.Write> parts) {
    List<Record> body = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      Op.Write part = parts.get(i);
      try {
        body.add(new MultiHeader(part instanceof Op.Create ? Wire.CREATE : part.opcode(), false, 0));
        body.addAll(write(part));
      } catch (Refused refused) {
        return failedMulti(parts.size(), i, refused.error);
      }
    }
    body.add(Wire.END_OF_MULTI);
    return new Outcome(Wire.OK, body, Optional.of(this));
  }

  private static Outcome failedMulti(int parts, int failed, int error) {
    List<Record> body = new ArrayList<>();
    for (int i = 0; i < parts; i++) {
      int ofLaterOrOwn = i == failed ? error : Wire.NOT_ATTEMPTED;
      int ofPart = i < failed ? Wire.OK : ofLaterOrOwn;
      body.addAll(List.of(new MultiHeader(-1, false, ofPart), new ErrorResponse(ofPart)));
    }
    body.add(Wire.END_OF_MULTI);
    return new Outcome(Wire.OK, body, Optional.empty());
  }

  private List<Record> write(Op.Write write) throws Refused {
    return switch (write) {
      case Op.Create(var path, var mode) -> List.of(create(path, mode));
      case Op.SetData(var path, var data, var version) -> List.of(setData(path, data, version));
      case Op.Delete(var path, var version) -> {
        var _ = matching(path, version);
        refuseIf(!children(path).isEmpty(), Wire.NOT_EMPTY);
        remove(path);
        yield List.of();
      }
      case Op.Multi _ -> throw new IllegalArgumentException("a multi inside a multi");
    };
  }

  private Record create(String prefix, Op.Mode mode) throws Refused {
    Znode parent = existing(parentOf(prefix));
    String path = mode.isSequential() ? String.format(Locale.ROOT, "%s%010d", prefix, parent.creates) : prefix;
    refuseIf(znodes.containsKey(path), Wire.NODE_EXISTS);
    refuseIf(parent.mode.isEphemeral(), Wire.NO_CHILDREN_FOR_EPHEMERALS);
    Revision first = new Revision(0, zxid, moment.wallMillis, moment.timeMillis);
    znodes.put(path, new Znode(mode, mode.isEphemeral() ? moment.sessionId : 0, first, "", first, first, 0));
    changes.add(new Event(zxid, Event.Type.CREATED, path));
    changeChildren(parentOf(path), 1);
    return new Create2Response(path, existingStat(path));
  }

  private Record setData(String path, String data, int version) throws Refused {
    Znode old = matching(path, version);
    znodes.put(path, new Znode(old.mode, old.owner, old.created, data, after(old.ofData), old.ofChildren, old.creates));
    changes.add(new Event(zxid, Event.Type.DATA_CHANGED, path));
    return new SetDataResponse(existingStat(path));
  }

  private void remove(String path) {
    znodes.remove(path);
    changes.add(new Event(zxid, Event.Type.DELETED, path));
    changeChildren(parentOf(path), 0);
  }

  private void changeChildren(String path, int creates) {
    Znode old = znodes.get(path);
    znodes.put(path, new Znode(old.mode, old.owner, old.created, old.data, old.ofData,
        after(old.ofChildren), old.creates + creates));
    changes.add(new Event(zxid, Event.Type.CHILDREN_CHANGED, path));
  }

  private Revision after(Revision last) {
    return new Revision(last.version + 1, zxid, Math.max(last.wallMillis, moment.wallMillis), moment.timeMillis);
  }

  private Znode matching(String path, int version) throws Refused {
    Znode znode = existing(path);
    refuseIf(version != Wire.ANY_VERSION && version != znode.ofData.version, Wire.BAD_VERSION);
    return znode;
  }

  private Znode existing(String path) throws Refused {
    refuseIf(!znodes.containsKey(path), Wire.NO_NODE);
    return znodes.get(path);
  }

  private Stat existingStat(String path) throws Refused {
    return stat(path).orElseThrow(() -> new Refused(Wire.NO_NODE));
  }

  private static void refuseIf(boolean fails, int error) throws Refused {
    if (fails) {
      throw new Refused(error);
    }
  }

  private static String parentOf(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }
}
