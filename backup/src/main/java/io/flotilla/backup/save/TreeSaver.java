package io.flotilla.backup.save;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.order.PartSaver;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.zookeeper.transfer.TreeBackup;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** ZooKeeper's tree. Its group keeps only one view, so it must begin after the keys. */
final class TreeSaver implements PartSaver {
  private static final String ADVICE = "; to save the rest, add --without-tree, or without-tree=true in a URL";

  private final TreeBackup tree;
  private volatile Optional<TreeBackup.Page> first = Optional.empty();

  TreeSaver(TreeBackup tree) {
    this.tree = tree;
  }

  @Override
  public String subject() {
    return Parts.describe(Parts.TREE);
  }

  @Override
  public CompletionStage<?> begin() {
    return tree.firstPage().thenAccept(step -> first = Optional.of(pageIn(step, ADVICE)));
  }

  @Override
  public BackupHeader describe(BackupHeader header) {
    return header.withTree(first.orElseThrow().zxid());
  }

  @Override
  public CompletionStage<Optional<Page>> nextPage() {
    CompletionStage<TreeBackup.Step> step = first.isPresent() ? completedFuture(first.get()) : tree.nextPage();
    first = Optional.empty();
    return step.thenApply(read -> Pages.of(pageIn(read, "").znodes(), BackupWriter::write));
  }

  private static TreeBackup.Page pageIn(TreeBackup.Step step, String advice) {
    return switch (step) {
      case TreeBackup.Page page -> page;
      case TreeBackup.Refused(var reason) -> throw PartRefusal.lasting(reason + advice);
      case TreeBackup.Lost(var reason) -> throw PartRefusal.temporary(reason + advice);
      case TreeBackup.Failed(var reason) -> throw PartRefusal.temporary(reason + advice);
    };
  }

  /** No later backup needs this to be done, and the group may not answer. */
  @Override
  public CompletionStage<?> end() {
    Background.watch("The end of a backup of the tree", tree.end());
    return completedFuture(null);
  }
}
