package io.flotilla.backup.save;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.order.PartSaver;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.node.PartRefusal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The names and the hashes of their tokens. */
final class NameSaver implements PartSaver {
  private final AccessClient access;
  private volatile List<AccessList> unread = List.of();

  NameSaver(AccessClient access) {
    this.access = access;
  }

  @Override
  public String subject() {
    return "the users";
  }

  @Override
  public CompletionStage<?> begin() {
    return access.read().thenAccept(names ->
        unread = List.of(names.orElseThrow(() -> PartRefusal.temporary("the group meta currently has no leader"))));
  }

  @Override
  public CompletionStage<Optional<Page>> nextPage() {
    Optional<Page> page = Pages.of(unread, BackupWriter::write);
    unread = List.of();
    return completedFuture(page);
  }
}
