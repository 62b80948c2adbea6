package io.flotilla.files;

import io.flotilla.files.namespace.Attempt;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.LockRights;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.node.FileNode;
import io.flotilla.files.node.NamespaceClient;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** How the calls of one request reach the namespace. */
record NamespaceCalls(FileNode node, Optional<Attempt> attempt, boolean isOfStranger, boolean isOfAdmin) {
  private static final NamespaceCommand.Retention OUTCOMES = new NamespaceCommand.Retention(Duration.ofHours(1), 20_000);
  /** A full table drops the outcomes that end soonest. So these make room for the others, which stop late deletions. */
  private static final NamespaceCommand.Retention OF_FIRST_ATTEMPTS =
      new NamespaceCommand.Retention(Duration.ofMinutes(5), OUTCOMES.maxOutcomes());

  NamespaceCalls(FileNode node) {
    this(node, Optional.empty(), false, false);
  }

  NamespaceCalls during(Optional<Attempt> current) {
    return new NamespaceCalls(node, current, isOfStranger, isOfAdmin);
  }

  NamespaceCalls withAdmin(boolean isAdmin) {
    return new NamespaceCalls(node, attempt, isOfStranger, isAdmin);
  }

  NamespaceCalls asStranger() {
    return new NamespaceCalls(node, Optional.empty(), true, false);
  }

  <R extends NamespaceReply> R ask(NamespaceQuery query, Class<R> replyType) {
    return namespace().ask(isOfStranger ? new NamespaceQuery.AsStranger(query) : query, replyType);
  }

  /**
   * Only a retry leaves its outcome, because one for each call would fill the namespace. {@code request} is equal in
   * all attempts.
   */
  <R extends NamespaceReply> R change(NamespaceCommand command, String request, Class<R> replyType) {
    return execute(command, request, attempt.filter(Attempt::isRetry).map(_ -> OUTCOMES), replyType);
  }

  /** The same, but a first attempt with a condition leaves its outcome too. Otherwise its own effect would make its retry fail. */
  <R extends NamespaceReply> R change(NamespaceCommand command, Stream<Condition> conditions, String request, Class<R> replyType) {
    boolean isFirst = attempt.isPresent() && !attempt.get().isRetry();
    return isFirst && !conditions.allMatch(Condition.NONE::equals)
        ? execute(command, request, Optional.of(OF_FIRST_ATTEMPTS), replyType) : change(command, request, replyType);
  }

  /** For a rare call. Each attempt leaves its outcome. */
  void changeOnce(NamespaceCommand command, String request) {
    execute(command, request, Optional.of(OUTCOMES), NamespaceReply.Done.class);
  }

  private <R extends NamespaceReply> R execute(NamespaceCommand command, String request,
      Optional<NamespaceCommand.Retention> retention, Class<R> replyType) {
    NamespaceCommand sent = withRights(command);
    return namespace().execute(attempt.isEmpty() ? sent : new NamespaceCommand.Attempted(attempt.get().about(request), retention, sent),
        replyType);
  }

  /** Lets the namespace check the caller's {@link LockRights}. */
  NamespaceCommand withRights(NamespaceCommand command) {
    return isOfAdmin || !LockRights.concern(command) ? command
        : new NamespaceCommand.WithoutAdmin(node.settings().complianceLimit(), command);
  }

  /** A node that is not ready serves nothing. Its files may belong to another namespace. */
  NamespaceClient namespace() {
    var _ = node.presence().roster();
    return node.namespace();
  }
}
