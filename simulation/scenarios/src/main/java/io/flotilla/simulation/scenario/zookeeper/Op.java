package io.flotilla.simulation.scenario.zookeeper;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.SyncRequest;

/** A request of a simulated client. */
sealed interface Op {
  long TTL_MILLIS = 800;
  List<ACL> OPEN = List.of(new ACL(31, new Id("world", "anyone")));

  int opcode();

  List<Record> records();

  /** The kinds of znodes, in the order of their flags. */
  enum Mode {
    PERSISTENT, EPHEMERAL, SEQUENTIAL, EPHEMERAL_SEQUENTIAL, CONTAINER, TTL;

    boolean isEphemeral() {
      return this == EPHEMERAL || this == EPHEMERAL_SEQUENTIAL;
    }

    boolean isSequential() {
      return this == SEQUENTIAL || this == EPHEMERAL_SEQUENTIAL;
    }
  }

  /** A request that may change the tree. */
  sealed interface Write extends Op {}

  record Create(String path, Mode mode) implements Write {
    @Override
    public int opcode() {
      return switch (mode) {
        case PERSISTENT, EPHEMERAL, SEQUENTIAL, EPHEMERAL_SEQUENTIAL -> Wire.CREATE;
        case CONTAINER -> 19;
        case TTL -> 21;
      };
    }

    @Override
    public List<Record> records() {
      int flags = List.of(Mode.values()).indexOf(mode);
      return List.of(mode == Mode.TTL
          ? new CreateTTLRequest(path, new byte[0], OPEN, flags, TTL_MILLIS)
          : new CreateRequest(path, new byte[0], OPEN, flags));
    }
  }

  record Delete(String path, int version) implements Write {
    @Override
    public int opcode() {
      return 2;
    }

    @Override
    public List<Record> records() {
      return List.of(new DeleteRequest(path, version));
    }
  }

  record SetData(String path, String data, int version) implements Write {
    @Override
    public int opcode() {
      return 5;
    }

    @Override
    public List<Record> records() {
      return List.of(new SetDataRequest(path, data.getBytes(StandardCharsets.UTF_8), version));
    }
  }

  record Multi(List<Write> parts) implements Write {
    @Override
    public int opcode() {
      return 14;
    }

    @Override
    public List<Record> records() {
      List<Record> records = new ArrayList<>();
      for (Write part : parts) {
        records.add(new MultiHeader(part.opcode(), false, -1));
        records.addAll(part.records());
      }
      records.add(Wire.END_OF_MULTI);
      return records;
    }
  }

  record Exists(String path, boolean watches) implements Op {
    @Override
    public int opcode() {
      return 3;
    }

    @Override
    public List<Record> records() {
      return List.of(new ExistsRequest(path, watches));
    }
  }

  record GetData(String path, boolean watches) implements Op {
    @Override
    public int opcode() {
      return 4;
    }

    @Override
    public List<Record> records() {
      return List.of(new GetDataRequest(path, watches));
    }
  }

  record GetChildren(String path, boolean watches) implements Op {
    @Override
    public int opcode() {
      return 12;
    }

    @Override
    public List<Record> records() {
      return List.of(new GetChildren2Request(path, watches));
    }
  }

  record Sync(String path) implements Op {
    @Override
    public int opcode() {
      return 9;
    }

    @Override
    public List<Record> records() {
      return List.of(new SyncRequest(path));
    }
  }

  record AddWatch(String path, boolean isRecursive) implements Op {
    @Override
    public int opcode() {
      return 106;
    }

    @Override
    public List<Record> records() {
      return List.of(new AddWatchRequest(path, isRecursive ? 1 : 0));
    }
  }

  /** Removes the watches of all kinds. */
  record RemoveWatches(String path) implements Op {
    @Override
    public int opcode() {
      return 18;
    }

    @Override
    public List<Record> records() {
      return List.of(new RemoveWatchesRequest(path, 3));
    }
  }

  /**
   * One piece of a client's watches.
   *
   * @param watches in the order of their kinds, each with the zxid of the answer that set it. These zxids are only for the law
   */
  record SetWatches(long relativeZxid, SortedMap<ModelWatch, Long> watches) implements Op {
    @Override
    public int opcode() {
      return 105;
    }

    @Override
    public List<Record> records() {
      return List.of(new SetWatches2(relativeZxid, paths(ModelWatch.Kind.DATA), paths(ModelWatch.Kind.ABSENT),
          paths(ModelWatch.Kind.CHILDREN), paths(ModelWatch.Kind.PERSISTENT), paths(ModelWatch.Kind.RECURSIVE)));
    }

    private List<String> paths(ModelWatch.Kind kind) {
      return watches.keySet().stream().filter(watch -> watch.kind() == kind).map(ModelWatch::path).toList();
    }
  }

  record CloseSession() implements Op {
    @Override
    public int opcode() {
      return -11;
    }

    @Override
    public List<Record> records() {
      return List.of();
    }
  }
}
