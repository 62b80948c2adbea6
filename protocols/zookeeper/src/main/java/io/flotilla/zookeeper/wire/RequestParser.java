package io.flotilla.zookeeper.wire;

import io.flotilla.codec.Level;
import io.flotilla.zookeeper.wire.Request.Refused;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.SyncRequest;

/** Decodes the body of a request. Requests with the same fields share one of jute's records. */
public final class RequestParser {
  /** From this level on, only the size of a frame limits a {@code multi}. */
  public static final int LEVEL_OF_LARGE_MULTIS = 7;
  /** The limit below that level. It is a part of the stored format, because old logs are replayed. */
  public static final int MAX_MULTI_PARTS = 10_000;

  private static final Set<Opcode> MULTI_PARTS = EnumSet.of(
      Opcode.CREATE, Opcode.CREATE2, Opcode.CREATE_CONTAINER, Opcode.CREATE_TTL, Opcode.DELETE, Opcode.SET_DATA, Opcode.CHECK);
  private static final Set<Opcode> MULTI_READ_PARTS = EnumSet.of(Opcode.GET_DATA, Opcode.GET_CHILDREN);
  private static final Set<Integer> FLAGS_WITHOUT_TTL = Set.of(0, 1, 2, 3, 4);
  private static final int NO_TTL = -1;

  private final Jute.Reader in;
  private final int maxParts;

  private RequestParser(byte[] body, int level) {
    in = new Jute.Reader(body);
    maxParts = level < LEVEL_OF_LARGE_MULTIS ? MAX_MULTI_PARTS : Integer.MAX_VALUE;
  }

  /** Never throws: bad input gives {@link Refused}. As in ZooKeeper, bytes after the last field are ignored. */
  public static Request parse(int opcode, byte[] body) {
    return parse(opcode, body, Level.HIGHEST);
  }

  /** The same with the limits of a level. */
  public static Request parse(int opcode, byte[] body, int level) {
    Optional<Opcode> served = Opcode.of(opcode).filter(known -> known != Opcode.CHECK);
    try {
      return served.isPresent() ? new RequestParser(body, level).read(served.get()) : new Refused(ErrorCode.UNIMPLEMENTED);
    } catch (IOException _) {
      return new Refused(ErrorCode.MARSHALLING_ERROR);
    }
  }

  private Request read(Opcode opcode) throws IOException {
    return switch (opcode) {
      case CREATE                    -> create(in.read(new CreateRequest()), false);
      case CREATE2, CREATE_CONTAINER -> create(in.read(new CreateRequest()), true);
      case CREATE_TTL                -> createWithTtl(in.read(new CreateTTLRequest()));
      case DELETE                    -> delete(in.read(new DeleteRequest()));
      case SET_DATA                  -> setData(in.read(new SetDataRequest()));
      case SET_ACL                   -> setAcl(in.read(new SetACLRequest()));
      case CHECK                     -> check(in.read(new CheckVersionRequest()));
      case MULTI                     -> parts(MULTI_PARTS, Request.Write.class).<Request>map(Request.Multi::new).orElse(tooManyParts());
      case MULTI_READ                -> parts(MULTI_READ_PARTS, Request.Read.class).<Request>map(Request.MultiRead::new).orElse(tooManyParts());
      case EXISTS, GET_DATA, GET_CHILDREN, GET_CHILDREN2 -> watchingRead(opcode, in.read(new GetDataRequest()));
      case GET_ACL                   -> new Request.GetAcl(onlyPath());
      case GET_ALL_CHILDREN_NUMBER   -> new Request.CountDescendants(onlyPath());
      case SYNC                      -> new Request.Sync(onlyPath());
      case GET_EPHEMERALS            -> new Request.GetEphemerals(orEmpty(in.read(new GetEphemeralsRequest()).getPrefixPath()));
      case WHO_AM_I                  -> new Request.WhoAmI();
      case ADD_WATCH                 -> addWatch(in.read(new AddWatchRequest()));
      case CHECK_WATCHES             -> findWatches(in.read(new CheckWatchesRequest()), false);
      case REMOVE_WATCHES            -> findWatches(in.read(new CheckWatchesRequest()), true);
      case SET_WATCHES               -> setWatches(in.read(new SetWatches()));
      case SET_WATCHES2              -> setWatches(in.read(new SetWatches2()));
      case PING                      -> new Request.Ping();
      case AUTH                      -> auth(in.read(new AuthPacket()));
      case SASL                      -> new Request.Sasl(orEmpty(in.read(new GetSASLRequest()).getToken()));
      case CLOSE_SESSION             -> new Request.CloseSession();
      case RECONFIG                  -> reconfig();
    };
  }

  /** Empty if there are too many. */
  private <P extends Request> Optional<List<P>> parts(Set<Opcode> allowed, Class<P> type) throws IOException {
    List<P> parts = new ArrayList<>();
    for (MultiHeader header = in.read(new MultiHeader()); !header.getDone(); header = in.read(new MultiHeader())) {
      if (parts.size() == maxParts) {
        return Optional.empty();
      }
      Opcode opcode = Opcode.of(header.getType()).filter(allowed::contains).orElseThrow(() -> new IOException("not a part"));
      parts.add(type.cast(part(opcode)));
    }
    return Optional.of(parts);
  }

  /** ZooKeeper checks these flags while it decodes, so the whole {@code multi} fails, and not only the part. */
  private Request part(Opcode opcode) throws IOException {
    Request part = read(opcode);
    if (part instanceof Request.Create create && opcode != Opcode.CREATE_TTL && !FLAGS_WITHOUT_TTL.contains(create.flags())) {
      throw new IOException("not the flags of a create without a TTL");
    }
    return part;
  }

  private static Request tooManyParts() {
    return new Refused(ErrorCode.BAD_ARGUMENTS);
  }

  private static Request create(CreateRequest sent, boolean wantsStat) throws IOException {
    return new Request.Create(
        path(sent.getPath()), Optional.ofNullable(sent.getData()), acl(sent.getAcl()), sent.getFlags(), NO_TTL, wantsStat);
  }

  private static Request createWithTtl(CreateTTLRequest sent) throws IOException {
    return new Request.Create(
        path(sent.getPath()), Optional.ofNullable(sent.getData()), acl(sent.getAcl()), sent.getFlags(), sent.getTtl(), true);
  }

  private static Request delete(DeleteRequest sent) throws IOException {
    return new Request.Delete(path(sent.getPath()), sent.getVersion());
  }

  private static Request setData(SetDataRequest sent) throws IOException {
    return new Request.SetData(path(sent.getPath()), Optional.ofNullable(sent.getData()), sent.getVersion());
  }

  private static Request setAcl(SetACLRequest sent) throws IOException {
    return new Request.SetAcl(path(sent.getPath()), acl(sent.getAcl()), sent.getVersion());
  }

  private static Request check(CheckVersionRequest sent) throws IOException {
    return new Request.Check(path(sent.getPath()), sent.getVersion());
  }

  private static Request watchingRead(Opcode opcode, GetDataRequest sent) throws IOException {
    String path = path(sent.getPath());
    if (opcode == Opcode.EXISTS) {
      return new Request.Exists(path, sent.getWatch());
    }
    return opcode == Opcode.GET_DATA
        ? new Request.GetData(path, sent.getWatch())
        : new Request.GetChildren(path, sent.getWatch(), opcode == Opcode.GET_CHILDREN2);
  }

  private static Request addWatch(AddWatchRequest sent) throws IOException {
    Watch.Kind kind = switch (sent.getMode()) {
      case 0 -> Watch.Kind.PERSISTENT;
      case 1 -> Watch.Kind.RECURSIVE;
      default -> throw new IOException("not a mode of a watch");
    };
    return new Request.AddWatch(new Watch(kind, path(sent.getPath())));
  }

  private static Request findWatches(CheckWatchesRequest sent, boolean removes) throws IOException {
    Set<Watch.Kind> kinds = switch (sent.getType()) {
      case 1 -> EnumSet.of(Watch.Kind.CHILDREN);
      case 2 -> EnumSet.of(Watch.Kind.DATA);
      case 3 -> EnumSet.allOf(Watch.Kind.class);
      case 4 -> EnumSet.of(Watch.Kind.PERSISTENT);
      case 5 -> EnumSet.of(Watch.Kind.RECURSIVE);
      default -> throw new IOException("not a type of a watch");
    };
    return new Request.FindWatches(path(sent.getPath()), kinds, removes);
  }

  private static Request setWatches(SetWatches sent) throws IOException {
    return setWatches(new SetWatches2(
        sent.getRelativeZxid(), sent.getDataWatches(), sent.getExistWatches(), sent.getChildWatches(), List.of(), List.of()));
  }

  private static Request setWatches(SetWatches2 sent) throws IOException {
    List<Watch> persistent = watches(Watch.Kind.PERSISTENT, sent.getPersistentWatches());
    List<Watch> recursive = watches(Watch.Kind.RECURSIVE, sent.getPersistentRecursiveWatches());
    return new Request.SetWatches(sent.getRelativeZxid(),
        watches(Watch.Kind.DATA, sent.getDataWatches()),
        watches(Watch.Kind.DATA, sent.getExistWatches()),
        watches(Watch.Kind.CHILDREN, sent.getChildWatches()),
        Stream.concat(persistent.stream(), recursive.stream()).toList());
  }

  private static Request auth(AuthPacket sent) {
    return new Request.Auth(orEmpty(sent.getScheme()), orEmpty(sent.getAuth()));
  }

  private static List<Watch> watches(Watch.Kind kind, List<String> paths) throws IOException {
    List<Watch> watches = new ArrayList<>();
    for (String path : Objects.requireNonNullElse(paths, List.<String>of())) {
      watches.add(new Watch(kind, path(path)));
    }
    return watches;
  }

  private static List<Acl> acl(List<ACL> sent) {
    return Objects.requireNonNullElse(sent, List.<ACL>of()).stream()
        .map(entry -> new Acl(entry.getPerms(), new Identity(orEmpty(entry.getId().getScheme()), orEmpty(entry.getId().getId()))))
        .toList();
  }

  private Request reconfig() throws IOException {
    in.read(new ReconfigRequest());
    return new Refused(ErrorCode.RECONFIG_DISABLED);
  }

  private String onlyPath() throws IOException {
    return path(in.read(new SyncRequest()).getPath());
  }

  private static String path(String sent) throws IOException {
    if (sent == null) {
      throw new IOException("no path");
    }
    return sent;
  }

  /** Kazoo sends an empty text as null. */
  private static String orEmpty(String sent) {
    return Objects.requireNonNullElse(sent, "");
  }

  private static byte[] orEmpty(byte[] sent) {
    return Objects.requireNonNullElse(sent, new byte[0]);
  }
}
