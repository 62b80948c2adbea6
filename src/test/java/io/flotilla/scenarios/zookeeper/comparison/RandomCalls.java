package io.flotilla.scenarios.zookeeper.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.AddWatchRequest;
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
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.SyncRequest;

/** Random calls. None of them ends its connection, or creates a znode that ends on its own during a test. */
final class RandomCalls {
  private static final long MAX_TTL_MILLIS = (1L << 40) - 1;
  private static final long DAY_MILLIS = 86_400_000;
  private static final int CONTAINER_FLAGS = 4;

  private final RandomValues values;

  RandomCalls(RandomValues values) {
    this.values = values;
  }

  Call next() {
    Call call = wellFormed();
    return values.odd(5) ? call.withExtraBytes(values.oneOf(List.of(-1, -4, -9, -1000, 1, 4))) : call;
  }

  private Call wellFormed() {
    if (values.odd(1)) {
      return Call.of(OpCode.reconfig, new ReconfigRequest(null, "1", null, -1));
    }
    return switch (values.below(20)) {
      case 0, 1, 2, 3 -> create();
      case 4, 5 -> delete();
      case 6, 7 -> setData();
      case 8 -> setAcl();
      case 9, 10 -> multi(OpCode.multi, this::writePart, this::readPart);
      case 11 -> multiRead();
      case 12, 13, 14 -> watchingRead(values.percent(40) ? values.pathToWatch() : values.pathToRead(), values.percent(60));
      case 15, 16 -> otherRead();
      case 17 -> addWatch(values.pathToWatch());
      default -> findWatches();
    };
  }

  /** See {@link Difference#FLAGS_DECIDE}: the opcode fits the flags, unless these are invalid. */
  private Call create() {
    int opcode = values.oneOf(List.of(OpCode.create, OpCode.create, OpCode.create2, OpCode.create2, OpCode.createContainer,
        OpCode.createTTL));
    int flags = switch (opcode) {
      case OpCode.createContainer -> CONTAINER_FLAGS;
      case OpCode.createTTL -> values.oneOf(List.of(5, 5, 6));
      default -> values.oneOf(List.of(0, 0, 0, 0, 1, 1, 2, 3));
    };
    if (values.odd(4)) {
      flags = values.oneOf(List.of(-1, 5, 6, 7, 8, 256));
    }
    String path = values.pathToCreate(opcode == OpCode.createContainer);
    if (opcode != OpCode.createTTL) {
      return Call.of(opcode, new CreateRequest(path, values.data(), values.acl(), flags));
    }
    long ttlMillis =
        values.oneOf(values.odd(10) ? List.of(0L, -1L, MAX_TTL_MILLIS + 1) : List.of(DAY_MILLIS, MAX_TTL_MILLIS));
    return Call.of(opcode, new CreateTTLRequest(path, values.data(), values.acl(), flags, ttlMillis));
  }

  private Call delete() {
    String path = values.pathToDelete();
    return Call.of(OpCode.delete, new DeleteRequest(path, values.version(path, Stat::getVersion)));
  }

  private Call setData() {
    String path = values.path();
    return Call.of(OpCode.setData, new SetDataRequest(path, values.data(), values.version(path, Stat::getVersion)));
  }

  private Call setAcl() {
    String path = values.path();
    return Call.of(OpCode.setACL, new SetACLRequest(path, values.acl(), values.version(path, Stat::getAversion)));
  }

  private Call check() {
    String path = values.pathToRead();
    return Call.of(OpCode.check, new CheckVersionRequest(path, values.version(path, Stat::getVersion)));
  }

  private Call multi(int opcode, Supplier<Call> part, Supplier<Call> foreignPart) {
    int count = values.odd(3) ? 0 : values.oneOf(List.of(1, 1, 2, 2, 3, 4));
    return Call.multi(opcode, Stream.generate(() -> values.odd(1) ? foreignPart.get() : part.get()).limit(count).toList());
  }

  /** See {@link Difference#ERRORS_HAVE_NO_BODY}: one that has only writes gets a read too. */
  private Call multiRead() {
    List<Call> parts = new ArrayList<>(multi(OpCode.multiRead, this::readPart, this::writePart).parts());
    boolean hasRead = parts.stream().anyMatch(part -> part.opcode() == OpCode.getData || part.opcode() == OpCode.getChildren);
    if (!parts.isEmpty() && !hasRead) {
      parts.add(Call.of(OpCode.getData, new GetDataRequest("/zookeeper", false)));
    }
    return Call.multi(OpCode.multiRead, parts);
  }

  private Call writePart() {
    return values.oneOf(List.<Supplier<Call>>of(this::create, this::create, this::delete, this::setData, this::check,
        this::check)).get();
  }

  private Call readPart() {
    String path = values.pathToRead();
    return values.percent(50)
        ? Call.of(OpCode.getData, new GetDataRequest(path, values.odd(30)))
        : Call.of(OpCode.getChildren, new GetChildrenRequest(path, values.odd(30)));
  }

  Call watchingRead(String path, boolean watch) {
    return switch (values.below(4)) {
      case 0 -> Call.of(OpCode.exists, new ExistsRequest(path, watch));
      case 1 -> Call.of(OpCode.getData, new GetDataRequest(path, watch));
      case 2 -> Call.of(OpCode.getChildren, new GetChildrenRequest(path, watch));
      default -> Call.of(OpCode.getChildren2, new GetChildren2Request(path, watch));
    };
  }

  private Call otherRead() {
    return switch (values.below(8)) {
      case 0, 1, 2 -> Call.of(OpCode.getACL, new GetACLRequest(values.pathToRead()));
      case 3, 4 -> Call.of(OpCode.getAllChildrenNumber, new GetAllChildrenNumberRequest(values.pathToRead()));
      case 5 -> Call.of(OpCode.getEphemerals, new GetEphemeralsRequest(values.prefix()));
      case 6 -> Call.of(OpCode.sync, new SyncRequest(values.pathToRead()));
      default -> Call.of(OpCode.whoAmI);
    };
  }

  Call addWatch(String path) {
    return Call.of(OpCode.addWatch,
        new AddWatchRequest(path, values.odd(8) ? values.oneOf(List.of(-1, 2)) : values.below(2)));
  }

  private Call findWatches() {
    String path = values.pathToWatch();
    int type = values.odd(8) ? values.oneOf(List.of(-1, 0, 6)) : 1 + values.below(5);
    return values.percent(50)
        ? Call.of(OpCode.checkWatches, new CheckWatchesRequest(path, type))
        : Call.of(OpCode.removeWatches, new RemoveWatchesRequest(path, type));
  }

  /** The driver puts in the zxid. */
  Call setWatches() {
    return values.percent(50)
        ? Call.of(OpCode.setWatches, new SetWatches(0, values.publicPaths(), values.publicPaths(), values.publicPaths()))
        : Call.of(OpCode.setWatches2, new SetWatches2(0, values.publicPaths(), values.publicPaths(), values.publicPaths(),
            values.publicPaths(), values.publicPaths()));
  }
}
