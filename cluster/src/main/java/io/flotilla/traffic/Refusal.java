package io.flotilla.traffic;

/**
 * What a port reports when it refuses a request or a connection. Clients often show only a generic error, so the node's
 * log names the cause. No component may contain a value, a token or a password.
 *
 * @param user the user that the client is or claims to be. Empty if it has named none
 * @param reason a clause for an operator, such as "the password is wrong"
 * @param setting the full name of the setting that decides. Empty if there is none
 */
public record Refusal(ClientPort port, Kind kind, ClientAddress address, String user, String reason, String setting) {
  /** A refusal that no setting decides. */
  public Refusal(ClientPort port, Kind kind, ClientAddress address, String user, String reason) {
    this(port, kind, address, user, reason, "");
  }

  /** The part of a refusal that is known where a request fails. The port adds the client. */
  public record Cause(Kind kind, String reason, String setting) {
    /** A cause that no setting decides. */
    public Cause(Kind kind, String reason) {
      this(kind, reason, "");
    }

    public Refusal of(ClientPort port, ClientAddress address, String user) {
      return new Refusal(port, kind, address, user, reason, setting);
    }

    /** The same, with the request's operation before the reason. */
    public Cause in(String operation) {
      return new Cause(kind, operation + ": " + reason, setting);
    }
  }

  /** Each kind has its own rate limit, so a flood of one kind does not hide the others. */
  public enum Kind {
    /** A password, token, signature or certificate is missing or wrong. */
    CREDENTIALS,
    /** The user is known, but may not do this. */
    PERMISSION,
    /** A size, a count or a quota is exceeded. */
    LIMIT,
    /** The port lacks the feature, or the feature is off. */
    UNSUPPORTED
  }
}
