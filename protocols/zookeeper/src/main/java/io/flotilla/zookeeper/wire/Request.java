package io.flotilla.zookeeper.wire;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A decoded request of a client. Its path and its other values are not yet validated. */
public sealed interface Request {
  /** A request that changes the tree. */
  sealed interface Write extends Request {}

  /** A request that is answered from the tree, and changes nothing there. */
  sealed interface Read extends Request {
    /** The watches that the request asks for. */
    default List<Watch> watches() {
      return List.of();
    }
  }

  /** A read whose work is bounded by the size of its answer, so a command may contain it. This set is a part of the stored format. */
  sealed interface SimpleRead extends Read {}

  /** A request that can also be a part of a {@link Multi} or a {@link MultiRead}. */
  sealed interface Part {
    String path();
  }

  /** A request that needs no tree. */
  sealed interface Local extends Request {}

  /**
   * Creates a znode.
   *
   * @param ttlMillis -1 unless the opcode has this field
   */
  record Create(String path, Optional<byte[]> data, List<Acl> acl, int flags, long ttlMillis, boolean wantsStat)
      implements Write, Part {}

  record Delete(String path, int version) implements Write, Part {}

  record SetData(String path, Optional<byte[]> data, int version) implements Write, Part {}

  record SetAcl(String path, List<Acl> acl, int version) implements Write {}

  /** Occurs only inside a {@link Multi}. */
  record Check(String path, int version) implements Write, Part {}

  /** Its parts are creates, deletes, {@link SetData} and checks. */
  record Multi(List<Write> parts) implements Write {}

  record Exists(String path, boolean watch) implements SimpleRead {
    @Override
    public List<Watch> watches() {
      return watch ? List.of(new Watch(Watch.Kind.DATA, path)) : List.of();
    }
  }

  record GetData(String path, boolean watch) implements SimpleRead, Part {
    @Override
    public List<Watch> watches() {
      return watch ? List.of(new Watch(Watch.Kind.DATA, path)) : List.of();
    }
  }

  record GetChildren(String path, boolean watch, boolean wantsStat) implements SimpleRead, Part {
    @Override
    public List<Watch> watches() {
      return watch ? List.of(new Watch(Watch.Kind.CHILDREN, path)) : List.of();
    }
  }

  record GetAcl(String path) implements SimpleRead {}

  record CountDescendants(String path) implements Read {}

  record GetEphemerals(String prefix) implements Read {}

  record Sync(String path) implements SimpleRead {}

  record WhoAmI() implements Read {}

  /** Its parts are {@link GetData} and {@link GetChildren}. As in ZooKeeper, they set no watch, even if they ask for one. */
  record MultiRead(List<Read> parts) implements Read {}

  record AddWatch(Watch watch) implements Read {
    @Override
    public List<Watch> watches() {
      return List.of(watch);
    }
  }

  /** Asks whether the connection has a watch of one of these kinds, and may remove all of them. */
  record FindWatches(String path, Set<Watch.Kind> kinds, boolean removes) implements Read {}

  /**
   * Sets the watches of an earlier connection again.
   *
   * @param relativeZxid the client has seen all changes up to here
   * @param absent data watches on znodes that did not exist
   */
  record SetWatches(long relativeZxid, List<Watch> data, List<Watch> absent, List<Watch> children, List<Watch> lasting)
      implements Read {
    @Override
    public List<Watch> watches() {
      return Stream.of(data, absent, children, lasting).flatMap(List::stream).toList();
    }
  }

  record CloseSession() implements Request {}

  record Ping() implements Local {}

  record Auth(String scheme, byte[] credential) implements Local {}

  record Sasl(byte[] token) implements Local {}

  /** A request that cannot be decoded or is not served. */
  record Refused(ErrorCode code) implements Local {}
}
