package io.flotilla.zookeeper.tree;

import static io.flotilla.zookeeper.wire.ErrorCode.BAD_ARGUMENTS;
import static io.flotilla.zookeeper.wire.ErrorCode.BAD_VERSION;
import static io.flotilla.zookeeper.wire.ErrorCode.MARSHALLING_ERROR;
import static io.flotilla.zookeeper.wire.ErrorCode.NODE_EXISTS;
import static io.flotilla.zookeeper.wire.ErrorCode.NOT_EMPTY;
import static io.flotilla.zookeeper.wire.ErrorCode.NO_CHILDREN_FOR_EPHEMERALS;

import io.flotilla.zookeeper.tree.TreeCommand.WriteWithinQuotas;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Frames;
import io.flotilla.zookeeper.wire.Jute;
import io.flotilla.zookeeper.wire.Opcode;
import io.flotilla.zookeeper.wire.Request;
import io.flotilla.zookeeper.wire.RequestParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.zookeeper.proto.Create2Response;
import org.apache.zookeeper.proto.CreateResponse;
import org.apache.zookeeper.proto.SetACLResponse;
import org.apache.zookeeper.proto.SetDataResponse;

/** Applies one request batch of writes. Each request has its own zxid, and fails alone. */
final class Writes {
  private static final int ANY_VERSION = -1;

  private final Tree tree;
  private final int level;
  private final TreeCommand.Write command;
  private final Optional<WriteWithinQuotas> withinQuotas;
  private final Permissions permissions;
  private final Jute.Writer out = new Jute.Writer();
  private List<DigestForm> missingAliases = List.of();

  private Writes(Tree tree, int level, TreeCommand.Write command, Optional<WriteWithinQuotas> withinQuotas) {
    this.tree = tree;
    this.level = level;
    this.withinQuotas = withinQuotas;
    this.command = command;
    permissions = new Permissions(command.run().caller());
  }

  /** {@code maxReadBytes} is that of a {@link TreeCommand.WriteAndRead}. Without it, a read is a malformed write. */
  static TreeReply apply(Tree tree, int level, TreeCommand.Write command, OptionalInt maxReadBytes,
      Optional<WriteWithinQuotas> withinQuotas) {
    Attachment attachment = command.run().attachment();
    Optional<Session> found = tree.sessions.attachedAs(attachment);
    if (found.isEmpty()) {
      return tree.sessions.whyNotAttached(attachment);
    }
    Session session = found.get();
    if (command.number() == session.lastNumber()) {
      return session.lastAnswers().isEmpty() ? new TreeReply.Superseded() : new TreeReply.Answers(session.lastAnswers());
    }
    if (command.number() < session.lastNumber()) {
      return new TreeReply.Superseded();
    }
    TreeReply reply = new Writes(tree, level, command, withinQuotas).answerUnlessAliasesAreMissing(maxReadBytes);
    // A batch without answers uses up its number too. Otherwise a late copy could be applied as well as its replacement.
    tree.put(session.withRun(command.number(), reply instanceof TreeReply.Answers(var answers) ? answers : List.of()));
    return reply;
  }

  private TreeReply answerUnlessAliasesAreMissing(OptionalInt maxReadBytes) {
    int start = tree.savepoint();
    noteMissingAliases();
    if (missingAliases.isEmpty()) {
      List<Answer> answers = answerAll(maxReadBytes);
      if (missingAliases.isEmpty()) {
        return new TreeReply.Answers(answers);
      }
      tree.rollBack(start);
    }
    return new TreeReply.NeedsAliases(missingAliases);
  }

  /** Also called after each new ACL. The next request may have to pass it, even if it is gone by the end of the batch. */
  private void noteMissingAliases() {
    if (missingAliases.isEmpty()) {
      missingAliases = tree.znodes.digestForms().missingIn(command.run().caller(), level);
    }
  }

  private List<Answer> answerAll(OptionalInt maxReadBytes) {
    List<Answer> answers = new ArrayList<>();
    int roomBytes = maxReadBytes.orElse(0);
    for (Run.Operation operation : command.run().operations()) {
      Request request = RequestParser.parse(operation.opcode(), operation.body(), level);
      if (request instanceof Request.SimpleRead read && maxReadBytes.isPresent()) {
        Optional<Answer> answer = Reads.answerWithin(roomBytes, tree, command.run(), permissions, read);
        if (answer.isEmpty()) {
          break;
        }
        roomBytes -= answer.get().sizeBytes();
        answers.add(answer.get());
      } else {
        answers.add(answer(request));
      }
    }
    return List.copyOf(answers);
  }

  private Answer answer(Request parsed) {
    int savepoint = tree.savepoint();
    try {
      if (!(parsed instanceof Request.Write request)) {
        throw new Refusal(MARSHALLING_ERROR);
      }
      tree.beginWrite();
      apply(request, new NewAcls(command.run(), level), savepoint);
      Refusal.unless(Frames.ANSWER_HEADER_BYTES + out.sizeBytes() <= command.run().maxAnswerBytes(), MARSHALLING_ERROR);
      return Answer.of(tree.zxid(), out.take());
    } catch (Refusal refusal) {
      takeBack(savepoint);
      return Answer.withoutBody(tree.zxid(), refusal.code());
    }
  }

  private void takeBack(int savepoint) {
    tree.rollBack(savepoint);
    var _ = out.take();
  }

  private void apply(Request.Write request, NewAcls acls, int savepoint) throws Refusal {
    switch (request) {
      case Request.Create create   -> create(create, acls);
      case Request.Delete delete   -> delete(delete);
      case Request.SetData setData -> setData(setData);
      case Request.SetAcl setAcl   -> setAcl(setAcl, acls);
      case Request.Check check     -> requireVersion(check.version(), permitted(check.path(), Acl.READ).version());
      case Request.Multi multi     -> multi(multi.parts(), acls, savepoint);
    }
  }

  private void create(Request.Create create, NewAcls acls) throws Refusal {
    CreateMode mode = CreateMode.of(create, command);
    Refusal.unless(!Paths.isMalformed(create.path()), BAD_ARGUMENTS);
    List<Acl> acl = acls.resolve(create.path(), create.acl());
    Znode parent = tree.existing(Paths.parentOf(create.path()));
    permissions.require(Acl.CREATE, parent.acl());
    String path = mode.isSequential() ? create.path() + String.format(Locale.ROOT, "%010d", parent.children().creates()) : create.path();
    Refusal.unless(Paths.isValid(path), BAD_ARGUMENTS);
    Refusal.unless(tree.znodes.get(path).isEmpty(), NODE_EXISTS);
    Refusal.unless(!(parent.kind() instanceof ZnodeKind.Ephemeral), NO_CHILDREN_FOR_EPHEMERALS);
    Znode znode = Znode.of(create.data(), acl, mode.kind(), stamp(), tree.timeMillis());
    requireRoom(path, znode.dataBytes(), 1);
    tree.create(path, znode, parent);
    noteMissingAliases();
    out.write(create.wantsStat() ? new Create2Response(path, znode.stat()) : new CreateResponse(path));
  }

  private void delete(Request.Delete delete) throws Refusal {
    String path = delete.path();
    Refusal.unless(!Paths.isMalformed(path) && !Paths.isBuiltIn(path), BAD_ARGUMENTS);
    permissions.require(Acl.DELETE, tree.existing(Paths.parentOf(path)).acl());
    Znode znode = tree.existing(path);
    requireVersion(delete.version(), znode.version());
    Refusal.unless(znode.children().count() == 0, NOT_EMPTY);
    tree.delete(path);
  }

  private void setData(Request.SetData setData) throws Refusal {
    Znode znode = permitted(setData.path(), Acl.WRITE);
    Znode next = znode.withData(setData.data(), stamp(), tree.timeMillis());
    requireRoom(setData.path(), (long) next.dataBytes() - znode.dataBytes(), 0);
    requireVersion(setData.version(), znode.version());
    tree.setData(setData.path(), next);
    out.write(new SetDataResponse(next.stat()));
  }

  private void requireRoom(String path, long moreBytes, long moreZnodes) throws Refusal {
    if (withinQuotas.isPresent()) {
      tree.quotas().orElseThrow().requireRoom(path, moreBytes, moreZnodes);
    }
  }

  private Znode permitted(String path, int permission) throws Refusal {
    Refusal.unless(Paths.isValid(path), BAD_ARGUMENTS);
    Znode znode = tree.existing(path);
    permissions.require(permission, znode.acl());
    return znode;
  }

  private void setAcl(Request.SetAcl setAcl, NewAcls acls) throws Refusal {
    Refusal.unless(Paths.isValid(setAcl.path()), BAD_ARGUMENTS);
    List<Acl> acl = acls.resolve(setAcl.path(), setAcl.acl());
    Znode znode = tree.existing(setAcl.path());
    permissions.require(Acl.ADMIN, znode.acl());
    requireVersion(setAcl.version(), znode.aclVersion());
    Znode next = znode.withAcl(acl, znode.aclVersion() + 1);
    tree.put(setAcl.path(), next);
    noteMissingAliases();
    out.write(new SetACLResponse(next.stat()));
  }

  /** A failed {@code multi} is no error in the header. Its results say which part has failed. */
  private void multi(List<Request.Write> parts, NewAcls acls, int savepoint) {
    for (int i = 0; i < parts.size(); i++) {
      try {
        Multis.writeSuccess(out, resultTypeOf(parts.get(i)));
        apply(parts.get(i), acls, savepoint);
      } catch (Refusal refusal) {
        takeBack(savepoint);
        writeFailure(parts.size(), i, refusal.code());
        break;
      }
    }
    Multis.writeEnd(out);
  }

  private void writeFailure(int parts, int failed, ErrorCode code) {
    for (int i = 0; i < failed; i++) {
      Multis.writeError(out, ErrorCode.OK.number());
    }
    boolean isLegacy = withinQuotas.filter(WriteWithinQuotas::hasLegacyErrors).isPresent();
    Multis.writeError(out, isLegacy ? code.legacyNumber() : code.number());
    for (int i = failed + 1; i < parts; i++) {
      Multis.writeError(out, ErrorCode.RUNTIME_INCONSISTENCY.number());
    }
  }

  private static Opcode resultTypeOf(Request.Write part) {
    return switch (part) {
      case Request.Create create -> create.wantsStat() ? Opcode.CREATE2 : Opcode.CREATE;
      case Request.Delete _      -> Opcode.DELETE;
      case Request.SetData _     -> Opcode.SET_DATA;
      case Request.Check _       -> Opcode.CHECK;
      case Request.SetAcl _, Request.Multi _ -> throw new IllegalArgumentException("not a part of a multi: " + part);
    };
  }

  private static void requireVersion(int expected, int actual) throws Refusal {
    Refusal.unless(expected == ANY_VERSION || expected == actual, BAD_VERSION);
  }

  private Znode.Stamp stamp() {
    return new Znode.Stamp(tree.zxid(), command.wallMillis());
  }
}
