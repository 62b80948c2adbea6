package io.flotilla.zookeeper.tree;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;

/** The replies of the tree's group. */
public sealed interface TreeReply {
  RecordCodec<TreeReply> CODEC = RecordCodec.of(TreeReply.class);

  /** The connection has the session now. {@code zxid} is that of the tree. */
  record Attached(Attachment attachment, long zxid) implements TreeReply {}

  /** The session does not exist, its password is wrong, or its client has seen other data. */
  record Expired() implements TreeReply {}

  /** Another connection has the session, the connection has sent a later request batch, or the answers to this one are gone. */
  record Superseded() implements TreeReply {}

  record TooManySessions() implements TreeReply {}

  /** {@code lost} have ended or moved. The others are renewed. */
  record Renewed(List<Attachment> lost) implements TreeReply {
    public Renewed {
      lost = List.copyOf(lost);
    }
  }

  /** The answers to the first requests of a request batch, in their order. */
  record Answers(List<Answer> answers) implements TreeReply {
    public Answers {
      answers = List.copyOf(answers);
    }
  }

  /** The request batch has had no effect. It must be sent again, as a new one, with the caller's aliases of these forms. */
  @Since(DigestForm.LEVEL)
  record NeedsAliases(List<DigestForm> forms) implements TreeReply {
    public NeedsAliases {
      forms = List.copyOf(forms);
    }
  }

  /** An answer with a piece of its body. Pieces with the same zxid belong together, also if they come from different replicas. */
  @Since(3)
  record Piece(Answer part, int bodyBytes) implements TreeReply {}

  /** The replica keeps too many other answers. The query should be repeated after a pause. */
  @Since(3)
  record Busy() implements TreeReply {}

  /** The changes up to {@code next}. There may be none, because not every write has an event. */
  record Page(List<TreeChange> changes, Position next) implements TreeReply {
    public Page {
      changes = List.copyOf(changes);
    }
  }

  /** The replica no longer has the changes that were asked for. {@code zxid} is that of the tree. */
  record Forgotten(long zxid) implements TreeReply {}

  /** {@code expiredSessions} counts all since the tree was created. */
  record Summary(long zxid, long znodes, long ephemerals, long sessions, long expiredSessions, long sizeBytes) implements TreeReply {}

  /** An import has closed the tree. This says nothing about the session, so the gateway only closes the socket. */
  record Importing() implements TreeReply {}

  /** {@code zxid} is that of the tree. {@code whyUsed} is empty if an import can begin. */
  record ImportState(ImportAttempt attempt, long zxid, Optional<String> whyUsed) implements TreeReply {}

  record ImportRefused(String reason) implements TreeReply {}

  /**
   * Znodes of a view, without the ephemeral ones. The list is empty after the last.
   *
   * @param zxid the moment of the view. A late copy of {@link TreeCommand.KeepView} can give a replica a later one
   */
  record ViewPage(long zxid, List<SavedZnode> znodes) implements TreeReply {
    public ViewPage {
      znodes = List.copyOf(znodes);
    }
  }

  record ViewLost(String reason) implements TreeReply {}

  record ZnodeTooLarge(String path, long sizeBytes) implements TreeReply {}

  /**
   * A znode for an administrator.
   *
   * @param outline the znode without the bytes of its data, and with only the first entries of its ACL
   */
  record Described(Znode outline, int dataBytes, int aclEntries) implements TreeReply {}

  /** Null data has no bytes here. */
  record Data(byte[] bytes) implements TreeReply {}

  /** In this page and the following ones, {@code next} is the start of the next page, if there is one. */
  record ChildPage(List<Child> children, Optional<String> next) implements TreeReply {
    public ChildPage {
      children = List.copyOf(children);
    }
  }

  record Child(String name, ZnodeKind kind, int dataBytes, int children) {}

  record SessionPage(List<SessionInfo> sessions, Optional<Long> next) implements TreeReply {
    public SessionPage {
      sessions = List.copyOf(sessions);
    }
  }

  record SessionInfo(long id, int timeoutMillis, int ephemerals, Optional<String> firstEphemeral) {}

  /** A session. {@code ephemerals} counts all its ephemeral znodes. */
  record EphemeralPage(int timeoutMillis, int ephemerals, List<String> paths, Optional<String> next) implements TreeReply {
    public EphemeralPage {
      paths = List.copyOf(paths);
    }
  }

  record NotFound() implements TreeReply {}

  /** The command needs no answer. */
  record Done() implements TreeReply {}

  /** The command or query cannot be decoded, or a znode of an import breaks a rule. */
  record Malformed(String reason) implements TreeReply {}
}
