package io.flotilla.zookeeper.tree;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;

/** The commands of the tree's group. Each can arrive twice or late. */
public sealed interface TreeCommand {
  RecordCodec<TreeCommand> CODEC = RecordCodec.of(TreeCommand.class);

  /**
   * Creates a session, whose id is at least the index of this entry, and above all earlier ids. So a late copy only creates an
   * unused session. With an id from the gateway, it could revive an expired session without its ephemeral znodes.
   */
  record Open(Login login, int maxSessions) implements TreeCommand {}

  /**
   * An {@link Open} whose id is also at least the gateway's Unix time in microseconds. Otherwise a restored or recreated tree
   * would repeat the ids of the former one, and applications would take a dead session's state for that of a live one.
   */
  @Since(7)
  record OpenAt(Open open, long wallMicros) implements TreeCommand {}

  /** Moves a session to a new connection. */
  record Attach(long sessionId, Login login) implements TreeCommand {}

  /**
   * What a connection presents for a session.
   *
   * @param token random for each connection. It identifies a repeated {@link Attach}
   * @param lastZxidSeen if it is above the tree's zxid, the client has seen other data
   */
  record Login(byte[] passwordHash, int timeoutMillis, long token, long lastZxidSeen) {}

  /** Moves the deadlines of sessions. */
  record Renew(List<Attachment> sessions) implements TreeCommand {
    public Renew {
      sessions = List.copyOf(sessions);
    }
  }

  /**
   * A request batch of writes.
   *
   * @param number rises with each request batch of a connection. The same number gets the same answers again, and a lower one has no effect
   * @param wallMillis the gateway's clock, only for {@code ctime} and {@code mtime}
   * @param containerDelayMillis how long the containers that this request batch creates may be empty
   */
  record Write(Run run, long number, long wallMillis, long containerDelayMillis) implements TreeCommand {}

  /**
   * A request batch that also has simple reads. It ends before the first read whose answer does not fit: that read and all later
   * requests have no effect and no answer. The session keeps the answers of the reads too, so a repetition gets the same ones.
   *
   * @param maxReadBytes for the answers of all its reads together
   */
  @Since(5)
  record WriteAndRead(Write write, int maxReadBytes) implements TreeCommand {}

  /**
   * A {@link Write} or a {@link WriteAndRead} that the hard limits of quotas may refuse.
   *
   * @param maxReadBytes that of the latter
   * @param hasLegacyErrors whether a refused part of a {@code multi} gets the code that old clients know
   */
  @Since(6)
  record WriteWithinQuotas(Write write, Optional<Integer> maxReadBytes, boolean hasLegacyErrors) implements TreeCommand {}

  /** Ends a session, and deletes its ephemeral znodes. */
  record Close(Attachment attachment) implements TreeCommand {}

  /** Ends the sessions, containers and TTL znodes whose time has come, and an abandoned import of a subtree. */
  record Sweep() implements TreeCommand {}

  /**
   * Follows a return to copies of the data folders. It ends some of the sessions, and once none is left, the tree continues at this zxid.
   * The sender repeats it until the {@link TreeReply.Summary} shows that. From then on, a late copy has no effect.
   */
  @Since(RaiseZxid.LEVEL)
  record RaiseZxid(long zxid) implements TreeCommand {
    public static final int LEVEL = 8;
  }

  /**
   * A step of an import. The reply is {@link TreeReply.ImportState}, {@link TreeReply.ImportRefused}, or
   * {@link TreeReply.Malformed} for a znode that the tree cannot have. A refused step changes nothing.
   */
  sealed interface ImportStep extends TreeCommand {
    long attempt();
  }

  /**
   * Closes an unused tree for sessions, and drops the pages of earlier attempts. The sender has read the tree's
   * {@link TreeReply.ImportState} before. So a late copy cannot close a tree that clients have used since.
   *
   * @param attempt the number of the latest attempt, plus one
   * @param treeZxid the zxid in that state
   * @param token random. It tells a copy from another sender's attempt with the same number
   */
  record BeginImport(long attempt, long treeZxid, long token) implements ImportStep {}

  /**
   * Begins the import of a subtree, while clients go on. The first znode of its pages must be the target, and all others must be
   * below it. The other fields are those of {@link BeginImport}.
   *
   * @param target must not exist, and needs a persistent parent
   */
  @Since(7)
  record BeginSubtreeImport(long attempt, long token, String target, boolean enforcesQuotas) implements ImportStep {}

  /** The znodes that follow the first {@code after} ones. A parent must come before its children. */
  record ImportPage(long attempt, long after, List<SavedZnode> znodes) implements ImportStep {
    public ImportPage {
      znodes = List.copyOf(znodes);
    }
  }

  /** Opens the tree with the loaded znodes, if they are those that were sent. Its zxid is then at least this one. */
  record FinishImport(long attempt, Tally sent, long zxid) implements ImportStep {}

  /** Drops the pages, and opens the tree as it was before. */
  record GiveUpImport(long attempt) implements ImportStep {}

  /** Lets each replica keep the present znodes for {@link TreeQuery.ReadView}, instead of any earlier view. */
  record KeepView(long token) implements TreeCommand {}

  record ReleaseView(long token) implements TreeCommand {}
}
