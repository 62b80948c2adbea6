package io.flotilla.zookeeper.tree;

import io.flotilla.codec.RecordCodec;
import java.util.List;

/** The commands of the tree's group. Each can arrive twice or late. */
public sealed interface TreeCommand {
  RecordCodec<TreeCommand> CODEC = RecordCodec.of(TreeCommand.class);

  /**
   * Creates a session, whose id is the index of this entry. So a late copy only creates an unused session. With an id from the
   * gateway, it could revive an expired session without its ephemeral znodes.
   */
  record Open(Login login, int maxSessions) implements TreeCommand {}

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
   * A run of writes.
   *
   * @param number rises with each run of a connection. The same number gets the same answers again, and a lower one has no effect
   * @param wallMillis the gateway's clock, only for {@code ctime} and {@code mtime}
   * @param containerDelayMillis how long the containers that this run creates may be empty
   */
  record Write(Run run, long number, long wallMillis, long containerDelayMillis) implements TreeCommand {}

  /** Ends a session, and deletes its ephemeral znodes. */
  record Close(Attachment attachment) implements TreeCommand {}

  /** Ends the sessions, containers and TTL znodes whose time has come. */
  record Sweep() implements TreeCommand {}
}
