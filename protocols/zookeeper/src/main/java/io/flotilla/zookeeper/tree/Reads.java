package io.flotilla.zookeeper.tree;

import static io.flotilla.zookeeper.wire.ErrorCode.BAD_ARGUMENTS;
import static io.flotilla.zookeeper.wire.ErrorCode.MARSHALLING_ERROR;

import io.flotilla.zookeeper.tree.Answer.WatchOutcome;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Frames;
import io.flotilla.zookeeper.wire.Identity;
import io.flotilla.zookeeper.wire.Jute;
import io.flotilla.zookeeper.wire.Opcode;
import io.flotilla.zookeeper.wire.Request;
import io.flotilla.zookeeper.wire.RequestParser;
import io.flotilla.zookeeper.wire.Watch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.ErrorResponse;
import org.apache.zookeeper.proto.ExistsResponse;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetAllChildrenNumberResponse;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.GetEphemeralsResponse;
import org.apache.zookeeper.proto.SyncResponse;
import org.apache.zookeeper.proto.WhoAmIResponse;

/** Answers one request batch of reads from one state. The watches themselves live at the gateway; an answer says what becomes of them. */
final class Reads {
  private static final int REPLY_BYTES = 1 << 20;

  private final Tree tree;
  private final Run run;
  private final Permissions permissions;
  private final Jute.Writer out = new Jute.Writer();
  private final List<WatchOutcome> watches = new ArrayList<>();
  /** The answers so far, and the znodes that were visited for them. This bounds how long a request batch blocks the group's commands. */
  private long effortBytes;

  private Reads(Tree tree, Run run, Permissions permissions) {
    this.tree = tree;
    this.run = run;
    this.permissions = permissions;
  }

  static TreeReply answer(Tree tree, int level, Run run) {
    if (tree.sessions.attachedAs(run.attachment()).isEmpty()) {
      return tree.sessions.whyNotAttached(run.attachment());
    }
    List<DigestForm> missing = tree.znodes.digestForms().missingIn(run.caller(), level);
    return missing.isEmpty()
        ? new TreeReply.Answers(new Reads(tree, run, new Permissions(run.caller())).answerAsManyAsFit())
        : new TreeReply.NeedsAliases(missing);
  }

  /** Answers a read between writes, if its answer fits. Sessions keep such answers, so their bytes are a part of the stored format. */
  static Optional<Answer> answerWithin(int roomBytes, Tree tree, Run run, Permissions permissions, Request.SimpleRead read) {
    Answer answer = new Reads(tree, run.first(roomBytes), permissions).answer(read);
    boolean fits = answer.error() != MARSHALLING_ERROR && answer.sizeBytes() <= roomBytes;
    return fits ? Optional.of(answer) : Optional.empty();
  }

  private List<Answer> answerAsManyAsFit() {
    List<Answer> answers = new ArrayList<>();
    for (Run.Operation operation : run.operations()) {
      Answer answer = answer(RequestParser.parse(operation.opcode(), operation.body()));
      effortBytes += answer.sizeBytes();
      if (effortBytes > REPLY_BYTES && !answers.isEmpty()) {
        break;
      }
      answers.add(answer);
    }
    return answers;
  }

  private Answer answer(Request parsed) {
    watches.clear();
    try {
      if (!(parsed instanceof Request.Read request)) {
        throw new Refusal(MARSHALLING_ERROR);
      }
      ErrorCode error = read(request);
      requireRoom(0);
      Answer answer = new Answer(tree.zxid(), error, out.take(), watches);
      Refusal.unless(watches.size() <= 1 || answer.sizeBytes() <= run.maxAnswerBytes(), MARSHALLING_ERROR);
      return answer;
    } catch (Refusal refusal) {
      effortBytes += out.take().length;
      return Answer.withoutBody(tree.zxid(), refusal.code());
    }
  }

  /** Returns an error only if the request sets its watch all the same. */
  private ErrorCode read(Request.Read request) throws Refusal {
    ErrorCode error = ErrorCode.OK;
    switch (request) {
      case Request.Exists exists         -> error = exists(exists.path());
      case Request.GetData _, Request.GetChildren _ -> writeDataOrChildren(request, readable(pathOf(request)));
      case Request.GetAcl(var path)      -> out.write(acl(path));
      case Request.CountDescendants(var path) -> out.write(descendants(path));
      case Request.GetEphemerals(var prefix)  -> out.write(ephemerals(prefix));
      case Request.Sync(var path)        -> out.write(new SyncResponse(path));
      case Request.WhoAmI _              -> out.write(whoAmI());
      case Request.AddWatch _            -> out.write(new ErrorResponse(ErrorCode.OK.number()));
      case Request.FindWatches _         -> {}
      case Request.MultiRead(var parts)  -> multiRead(parts);
      case Request.SetWatches again      -> setWatches(again);
    }
    if (watches.isEmpty()) {
      watches.addAll(Collections.nCopies(request.watches().size(), WatchOutcome.SET));
    }
    return error;
  }

  private ErrorCode exists(String path) throws Refusal {
    Refusal.unless(path.indexOf('\0') < 0, BAD_ARGUMENTS);
    if (tree.znodes.get(path).isEmpty()) {
      return ErrorCode.NO_NODE;
    }
    out.write(new ExistsResponse(readable(path).stat()));
    return ErrorCode.OK;
  }

  private static String pathOf(Request.Read dataOrChildren) {
    return dataOrChildren instanceof Request.GetChildren children ? children.path() : ((Request.GetData) dataOrChildren).path();
  }

  private void writeDataOrChildren(Request.Read request, Znode znode) throws Refusal {
    if (request instanceof Request.GetChildren(String path, _, boolean wantsStat)) {
      writeChildren(path, znode.children().count());
      if (wantsStat) {
        out.write(znode.stat());
      }
    } else {
      out.write(new GetDataResponse(znode.data().orElse(null), znode.stat()));
    }
  }

  /** Writes each name at once, because a list of all would take several times the memory of the answer. */
  private void writeChildren(String path, int count) throws Refusal {
    out.writeCount(count);
    effortBytes += tree.znodes.writeChildren(path, out, run.maxAnswerBytes());
    requireRoom(0);
  }

  /** Without ADMIN, the caller does not see the hashes of passwords. */
  private Record acl(String path) throws Refusal {
    Znode znode = tree.existing(path);
    permissions.require(Acl.READ | Acl.ADMIN, znode.acl());
    boolean seesDigests = permissions.allow(Acl.ADMIN, znode.acl());
    List<ACL> entries = new ArrayList<>();
    for (Acl entry : znode.acl()) {
      Identity identity = entry.identity();
      String id = seesDigests || !identity.scheme().equals(Identity.DIGEST) ? identity.id() : identity.user() + ":x";
      entries.add(new ACL(entry.permissions(), new Id(identity.scheme(), id)));
    }
    return new GetACLResponse(entries, znode.stat());
  }

  private Record descendants(String path) throws Refusal {
    int count = tree.znodes.countDescendants(path, readable(path));
    effortBytes += count;
    return new GetAllChildrenNumberResponse(count);
  }

  private Record ephemerals(String sentPrefix) throws Refusal {
    String prefix = sentPrefix.trim().isEmpty() || sentPrefix.trim().equals(Paths.ROOT) ? "" : sentPrefix;
    List<String> paths = tree.znodes.ephemeralsOf(run.attachment().sessionId()).tailSet(prefix).stream()
        .takeWhile(path -> path.startsWith(prefix)).toList();
    effortBytes += paths.size();
    requireRoom(paths.stream().mapToLong(path -> Integer.BYTES + path.length()).sum());
    return new GetEphemeralsResponse(paths);
  }

  private Record whoAmI() {
    return new WhoAmIResponse(run.caller().withoutAliases().map(own -> new ClientInfo(own.scheme(), own.user())).toList());
  }

  /** Each part fails alone, unless the whole answer is too large. */
  private void multiRead(List<Request.Read> parts) throws Refusal {
    for (Request.Read part : parts) {
      try {
        Znode znode = readable(pathOf(part));
        Multis.writeSuccess(out, part instanceof Request.GetData ? Opcode.GET_DATA : Opcode.GET_CHILDREN);
        writeDataOrChildren(part, znode);
      } catch (Refusal refusal) {
        Refusal.unless(refusal.code() != MARSHALLING_ERROR, MARSHALLING_ERROR);
        Multis.writeError(out, refusal.code().number());
      }
      requireRoom(0);
    }
    Multis.writeEnd(out);
  }

  private void setWatches(Request.SetWatches again) {
    long seen = again.relativeZxid();
    List<String> imported = tree.importedAfter(seen);
    for (Watch watch : again.data()) {
      watches.add(compare(watch, seen, imported, znode -> znode.modified().zxid(), WatchOutcome.DATA_CHANGED));
    }
    for (Watch watch : again.absent()) {
      watches.add(tree.znodes.get(watch.path()).map(znode -> ifReadable(znode, WatchOutcome.CREATED)).orElse(WatchOutcome.SET));
    }
    for (Watch watch : again.children()) {
      watches.add(compare(watch, seen, imported, znode -> znode.children().zxid(), WatchOutcome.CHILDREN_CHANGED));
    }
    watches.addAll(Collections.nCopies(again.lasting().size(), WatchOutcome.SET));
  }

  private WatchOutcome compare(Watch watch, long seen, List<String> imported, ToLongFunction<Znode> lastChange, WatchOutcome missed) {
    Optional<Znode> found = tree.znodes.get(watch.path());
    if (found.isEmpty()) {
      return WatchOutcome.DELETED;
    }
    boolean hasChanged = lastChange.applyAsLong(found.get()) > seen || imported.stream().anyMatch(top -> Paths.isWithin(watch.path(), top));
    return hasChanged ? ifReadable(found.get(), missed) : WatchOutcome.SET;
  }

  /** Without READ, a one-time watch ends silently. */
  private WatchOutcome ifReadable(Znode znode, WatchOutcome missed) {
    return permissions.allow(Acl.READ, znode.acl()) ? missed : WatchOutcome.NOT_SET;
  }

  private Znode readable(String path) throws Refusal {
    Znode znode = tree.existing(path);
    permissions.require(Acl.READ, znode.acl());
    return znode;
  }

  private void requireRoom(long moreBytes) throws Refusal {
    Refusal.unless(Frames.ANSWER_HEADER_BYTES + out.sizeBytes() + moreBytes <= run.maxAnswerBytes(), MARSHALLING_ERROR);
  }
}
