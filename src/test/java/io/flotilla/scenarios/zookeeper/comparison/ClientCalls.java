package io.flotilla.scenarios.zookeeper.comparison;

import io.flotilla.zookeeper.wire.Watch;
import java.util.List;
import java.util.function.Consumer;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.CreateOptions;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;

/** Starts a call with the matching method of ZooKeeper's client, and turns the callbacks into lines. */
final class ClientCalls {
  private final ZooKeeper client;
  private final int session;
  private final String chroot;
  private final Consumer<Line> lines;

  /** One for each kind of watch, so a line tells which watch has fired. */
  private record Listener(ClientCalls owner, Watch.Kind kind) implements Watcher {
    @Override
    public void process(WatchedEvent event) {
      if (event.getType() != Event.EventType.None) {
        owner.lines.accept(new Line(owner.session, kind + " watch")
            .add(event.getType(), event.getState(), event.getPath(), new Line.Written(event.getZxid()))
            .note(Coverage.EVENT).note(Coverage.event(event.getType(), event.getZxid()))
            .note(Coverage.watch(kind, event.getType())));
      }
    }

    /**
     * The client calls the watchers of an event in the order of a hash set. That order must be the same for both
     * servers.
     */
    @Override
    public int hashCode() {
      return kind.name().hashCode();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Listener listener && listener.kind == kind;
    }
  }

  ClientCalls(ZooKeeper client, int session, String chroot, Consumer<Line> lines) {
    this.client = client;
    this.session = session;
    this.chroot = chroot;
    this.lines = lines;
  }

  void start(Call call) throws InterruptedException {
    Reply reply = new Reply(call);
    switch (call.fields().orElse(null)) {
      case CreateRequest r when call.opcode() == OpCode.create ->
          client.create(local(r.getPath()), r.getData(), r.getAcl(), modeOf(r.getFlags()), reply::name, null);
      case CreateRequest r ->
          client.create(local(r.getPath()), r.getData(), r.getAcl(), modeOf(r.getFlags()), reply::nameAndStat, null);
      case CreateTTLRequest r ->
          client.create(local(r.getPath()), r.getData(), r.getAcl(), modeOf(r.getFlags()), reply::nameAndStat, null,
              r.getTtl());
      case DeleteRequest r -> client.delete(local(r.getPath()), r.getVersion(), reply::nothing, null);
      case SetDataRequest r -> client.setData(local(r.getPath()), r.getData(), r.getVersion(), reply::stat, null);
      case SetACLRequest r -> client.setACL(local(r.getPath()), r.getAcl(), r.getVersion(), reply::stat, null);
      case ExistsRequest r -> client.exists(local(r.getPath()), watcher(r.getWatch(), Watch.Kind.DATA), reply::stat, null);
      case GetDataRequest r ->
          client.getData(local(r.getPath()), watcher(r.getWatch(), Watch.Kind.DATA), reply::data, null);
      case GetACLRequest r -> client.getACL(local(r.getPath()), null, reply::acl, null);
      case GetChildrenRequest r ->
          client.getChildren(local(r.getPath()), watcher(r.getWatch(), Watch.Kind.CHILDREN), reply::names, null);
      case GetChildren2Request r ->
          client.getChildren(local(r.getPath()), watcher(r.getWatch(), Watch.Kind.CHILDREN), reply::namesAndStat, null);
      case GetAllChildrenNumberRequest r -> client.getAllChildrenNumber(local(r.getPath()), reply::number, null);
      case GetEphemeralsRequest r ->
          client.getEphemerals(r.getPrefixPath(), (code, _, paths) -> reply.names(code, "", null, paths), null);
      case SyncRequest r -> client.sync(local(r.getPath()), reply::nothing, null);
      case AddWatchRequest r when r.getMode() == AddWatchMode.PERSISTENT.getMode() ->
          client.addWatch(local(r.getPath()), watcher(true, Watch.Kind.PERSISTENT), AddWatchMode.PERSISTENT, reply::nothing,
              null);
      case AddWatchRequest r ->
          client.addWatch(local(r.getPath()), watcher(true, Watch.Kind.RECURSIVE), AddWatchMode.PERSISTENT_RECURSIVE,
              reply::nothing, null);
      case CheckWatchesRequest r -> removeOneWatcher(local(r.getPath()), WatcherType.fromInt(r.getType()), reply::nothing);
      case RemoveWatchesRequest r ->
          client.removeAllWatches(local(r.getPath()), WatcherType.fromInt(r.getType()), false, reply::nothing, null);
      case AuthPacket r -> client.addAuthInfo(r.getScheme(), r.getAuth());
      case null, default -> startWithoutFields(call, reply);
    }
  }

  private void startWithoutFields(Call call, Reply reply) throws InterruptedException {
    switch (call.opcode()) {
      case OpCode.multi, OpCode.multiRead ->
          client.multi(call.parts().stream().map(this::opOf).toList(), reply::results, null);
      case OpCode.whoAmI -> reply.names(0, "", null,
          client.whoAmI().stream().map(own -> own.getAuthScheme() + " " + own.getUser()).toList());
      default -> throw new IllegalArgumentException("the client has no method for " + call);
    }
  }

  /** For a single watcher, the client sends {@code checkWatches}. */
  private void removeOneWatcher(String path, WatcherType type, AsyncCallback.VoidCallback callback) {
    Watch.Kind kind = switch (type) {
      case Data, Any -> Watch.Kind.DATA;
      case Children -> Watch.Kind.CHILDREN;
      case Persistent -> Watch.Kind.PERSISTENT;
      case PersistentRecursive -> Watch.Kind.RECURSIVE;
    };
    client.removeWatches(path, watcher(true, kind), type, false, callback, null);
  }

  private Op opOf(Call part) {
    return switch (part.fields().orElseThrow()) {
      case CreateRequest r when part.opcode() == OpCode.create ->
          Op.create(local(r.getPath()), r.getData(), r.getAcl(), r.getFlags());
      case CreateRequest r ->
          Op.create(local(r.getPath()), r.getData(), CreateOptions.newBuilder(r.getAcl(), modeOf(r.getFlags())).build());
      case CreateTTLRequest r -> Op.create(local(r.getPath()), r.getData(), r.getAcl(), r.getFlags(), r.getTtl());
      case DeleteRequest r -> Op.delete(local(r.getPath()), r.getVersion());
      case SetDataRequest r -> Op.setData(local(r.getPath()), r.getData(), r.getVersion());
      case CheckVersionRequest r -> Op.check(local(r.getPath()), r.getVersion());
      case GetDataRequest r -> Op.getData(local(r.getPath()));
      case GetChildrenRequest r -> Op.getChildren(local(r.getPath()));
      default -> throw new IllegalArgumentException("not a part of a multi: " + part);
    };
  }

  private static CreateMode modeOf(int flags) {
    return CreateMode.fromFlag(flags, null);
  }

  private Watcher watcher(boolean isWanted, Watch.Kind kind) {
    return isWanted ? new Listener(this, kind) : null;
  }

  private String local(String path) {
    if (path.equals(chroot)) {
      return "/";
    }
    return path.startsWith(chroot + "/") ? path.substring(chroot.length()) : path;
  }

  /** The callbacks of one call. */
  private final class Reply {
    private final Call call;

    Reply(Call call) {
      this.call = call;
    }

    private Line line(int code, String path, Object context) {
      Line line = new Line(session, call).add("code", code, path, context).note(Coverage.CALL)
          .note(Coverage.answer(call.opcode(), code));
      return chroot.isEmpty() ? line : line.note("chroot");
    }

    void nothing(int code, String path, Object context) {
      lines.accept(line(code, path, context));
    }

    void name(int code, String path, Object context, String name) {
      lines.accept(line(code, path, context).add(name));
    }

    void nameAndStat(int code, String path, Object context, String name, Stat stat) {
      lines.accept(line(code, path, context).add(name).addStat(stat));
    }

    void stat(int code, String path, Object context, Stat stat) {
      lines.accept(line(code, path, context).addStat(stat));
    }

    void data(int code, String path, Object context, byte[] data, Stat stat) {
      lines.accept(line(code, path, context).addData(data).addStat(stat));
    }

    void acl(int code, String path, Object context, List<ACL> acl, Stat stat) {
      lines.accept(line(code, path, context).addAcl(acl == null ? List.of() : acl).addStat(stat));
    }

    void names(int code, String path, Object context, List<String> names) {
      lines.accept(line(code, path, context).addSet(names));
    }

    void namesAndStat(int code, String path, Object context, List<String> names, Stat stat) {
      lines.accept(line(code, path, context).addSet(names).addStat(stat));
    }

    void number(int code, String path, Object context, int number) {
      lines.accept(line(code, path, context).add(number));
    }

    void results(int code, String path, Object context, List<OpResult> results) {
      Line line = line(code, path, context);
      for (int i = 0; results != null && i < results.size(); i++) {
        addResult(line.add("| type", results.get(i).getType()), call.parts().get(i).opcode(), results.get(i));
      }
      lines.accept(line);
    }
  }

  private static void addResult(Line line, int opcode, OpResult result) {
    switch (result) {
      case OpResult.ErrorResult error -> line.add(error.getErr());
      case OpResult.CreateResult created -> line.add(created.getPath()).addStat(created.getStat());
      case OpResult.SetDataResult set -> line.addStat(set.getStat());
      case OpResult.GetDataResult read -> line.addData(read.getData()).addStat(read.getStat());
      case OpResult.GetChildrenResult read -> line.addSet(read.getChildren());
      default -> {}
    }
    if (!(result instanceof OpResult.ErrorResult error)) {
      line.note(Coverage.part(opcode, 0));
    } else if (error.getErr() != 0) {
      line.note(Coverage.part(opcode, error.getErr()));
    }
  }
}
