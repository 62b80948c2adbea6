package io.flotilla.zookeeper.tree;

import io.flotilla.raft.machine.meter.Amount;
import io.flotilla.zookeeper.tree.ImportAttempt.ImportPhase;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Loads a tree or a subtree in pages. The pages go into znodes of their own, which replace or join those of the tree at the end.
 * So no query and no sweep sees half an import. Each command is checked completely before it changes anything.
 */
final class Imports {
  private final Tree tree;

  Imports(Tree tree) {
    this.tree = tree;
  }

  TreeReply apply(TreeCommand.ImportStep command, int level) {
    boolean begins = command instanceof TreeCommand.BeginImport || command instanceof TreeCommand.BeginSubtreeImport;
    if (!begins && command.attempt() != tree.attempt.number()) {
      return new TreeReply.ImportRefused("the import %s is not the latest one, which is %s"
          .formatted(command.attempt(), tree.attempt.number()));
    }
    return switch (command) {
      case TreeCommand.BeginImport begin        -> begin(begin);
      case TreeCommand.BeginSubtreeImport begin -> beginSubtree(begin);
      case TreeCommand.ImportPage page          -> load(page);
      case TreeCommand.FinishImport finish      -> finish(finish, level);
      case TreeCommand.GiveUpImport _           -> giveUp();
    };
  }

  TreeReply.ImportState state() {
    return new TreeReply.ImportState(tree.attempt, tree.zxid(), whyUsed());
  }

  /** A client that has only looked at the tree, or has deleted all of its znodes, leaves it unused. */
  private Optional<String> whyUsed() {
    Znodes initial = Tree.initial().znodes;
    if (tree.znodes.count() > initial.count()) {
      return Optional.of("it has znodes besides / and those of /zookeeper (%s)"
          .formatted(tree.znodes.count() - initial.count()));
    }
    if (tree.sessions.count() > 0) {
      return Optional.of("it has open sessions (%s)".formatted(tree.sessions.count()));
    }
    return Paths.BUILT_IN.stream().sorted().filter(path -> {
      Znode znode = tree.znodes.get(path).orElseThrow();
      return znode.stat().getDataLength() > 0 || !znode.acl().equals(initial.get(path).orElseThrow().acl());
    }).findFirst().map("%s has data or another ACL"::formatted);
  }

  private TreeReply begin(TreeCommand.BeginImport begin) {
    if (begin.attempt() == tree.attempt.number() && begin.token() == tree.attempt.token()) {
      return state();
    }
    Optional<String> whyUsed = whyUsed();
    if (whyUsed.isPresent()) {
      return new TreeReply.ImportRefused("the tree is in use: " + whyUsed.get());
    }
    if (begin.attempt() != tree.attempt.number() + 1 || begin.treeZxid() != tree.zxid()) {
      return new TreeReply.ImportRefused("a client or another import has used the tree meanwhile");
    }
    tree.attempt = new ImportAttempt(begin.attempt(), begin.token(), ImportPhase.LOADING, Tally.EMPTY, 0);
    tree.imported = Tree.initial().znodes;
    tree.subtree = Optional.empty();
    return state();
  }

  /** It replaces only an import into the same target, whose command was probably killed. */
  private TreeReply beginSubtree(TreeCommand.BeginSubtreeImport begin) {
    if (begin.attempt() == tree.attempt.number() && begin.token() == tree.attempt.token()) {
      return state();
    }
    if (!Paths.isOfApplication(begin.target())) {
      return new TreeReply.Malformed(SavedZnode.describe(begin.target(), "it must be a valid path below /, and outside /zookeeper"));
    }
    boolean isOfOtherTarget = tree.attempt.isLoading() && !tree.subtree.map(StagedSubtree::target).equals(Optional.of(begin.target()));
    if (isOfOtherTarget) {
      return new TreeReply.ImportRefused("another import is in progress; wait for it, or abort it with: flotilla zk give-up");
    }
    if (begin.attempt() - 1 != tree.attempt.number()) {
      return new TreeReply.ImportRefused("another import has begun meanwhile");
    }
    StagedSubtree subtree = new StagedSubtree(begin.target(), begin.enforcesQuotas(), 0).renewedAt(tree.timeMillis());
    Optional<String> obstacle = subtree.obstacleIn(tree, Amount.NONE);
    if (obstacle.isPresent()) {
      return new TreeReply.ImportRefused(obstacle.get());
    }
    tree.attempt = new ImportAttempt(begin.attempt(), begin.token(), ImportPhase.LOADING, Tally.EMPTY, 0);
    tree.imported = new Znodes();
    tree.subtree = Optional.of(subtree);
    return state();
  }

  private TreeReply load(TreeCommand.ImportPage page) {
    if (!tree.attempt.isLoading()) {
      return hasEnded();
    }
    long loaded = tree.attempt.loaded().znodes();
    if (page.after() >= 0 && page.after() <= loaded - page.znodes().size()) {
      return state(); // A copy of an earlier page. If its content differs, the checksum will show that.
    }
    if (page.after() != loaded) {
      return new TreeReply.ImportRefused("the page comes after %s znodes, but %s are loaded".formatted(page.after(), loaded));
    }
    Optional<String> problem = problemOf(page.znodes());
    if (problem.isPresent()) {
      return new TreeReply.Malformed(problem.get());
    }
    page.znodes().forEach(this::add);
    tree.subtree = tree.subtree.map(subtree -> subtree.renewedAt(tree.timeMillis()));
    return state();
  }

  private Optional<String> problemOf(List<SavedZnode> page) {
    Set<String> earlier = new HashSet<>();
    for (SavedZnode znode : page) {
      Optional<String> problem = znode.problem().or(() -> problemOfPlace(znode.path(), earlier));
      if (problem.isPresent()) {
        return problem.map(znode::describe);
      }
      earlier.add(znode.path());
    }
    return Optional.empty();
  }

  /** Every tree has the built-in znodes, so a page replaces them. A subtree has only the parents below its target. */
  private Optional<String> problemOfPlace(String path, Set<String> earlier) {
    if (Paths.isBuiltIn(path) && tree.subtree.isEmpty()) {
      return Optional.empty();
    }
    if (earlier.contains(path) || tree.imported.get(path).isPresent()) {
      return Optional.of("it comes twice");
    }
    String parent = Paths.parentOf(path);
    boolean hasParent = isTarget(path) || earlier.contains(parent) || tree.imported.get(parent).isPresent();
    return hasParent ? Optional.empty() : Optional.of("its parent must come before it");
  }

  private boolean isTarget(String path) {
    return tree.subtree.isPresent() && tree.subtree.get().target().equals(path);
  }

  private void add(SavedZnode saved) {
    Znodes znodes = tree.imported;
    Optional<Znode> builtIn = znodes.get(saved.path());
    int children = builtIn.map(znode -> znode.children().count()).orElse(0);
    znodes.set(saved.path(), Optional.of(saved.toZnode(children, tree.timeMillis())));
    if (builtIn.isEmpty() && !isTarget(saved.path())) {
      String parentPath = Paths.parentOf(saved.path());
      znodes.set(parentPath, znodes.get(parentPath).map(Znode::withChildLoaded));
    }
    tree.attempt = tree.attempt.plus(saved);
  }

  /** The zxid always rises. Otherwise a feed could be beyond the tree, and two states could have the same zxid. */
  private TreeReply finish(TreeCommand.FinishImport finish, int level) {
    ImportAttempt attempt = tree.attempt;
    if (attempt.phase() == ImportPhase.GIVEN_UP) {
      return hasEnded();
    }
    if (!finish.sent().equals(attempt.loaded())) {
      return new TreeReply.ImportRefused("the count or the checksum differs: %s znodes with %s are loaded"
          .formatted(attempt.loaded().znodes(), attempt.loaded().checksum()));
    }
    if (finish.zxid() < 0 || finish.zxid() > SavedZnode.MAX_ZXID) {
      return new TreeReply.Malformed("zxid = %s: must be from 0 to %s".formatted(finish.zxid(), SavedZnode.MAX_ZXID));
    }
    if (tree.subtree.isPresent()) {
      return finishSubtree(tree.subtree.get(), Math.max(finish.zxid(), attempt.highestZxid() + 1), level);
    }
    if (attempt.isLoading()) {
      tree.replaceZnodes(tree.imported, Math.max(tree.zxid() + 1, Math.max(finish.zxid(), attempt.highestZxid())));
      end(ImportPhase.FINISHED);
    }
    return state();
  }

  private TreeReply finishSubtree(StagedSubtree subtree, long zxid, int level) {
    Optional<String> obstacle = tree.imported.count() == 0 ? Optional.of("the import has no znodes")
        : subtree.obstacleIn(tree, tree.imported.amountOf(subtree.target()));
    if (obstacle.isPresent()) {
      return new TreeReply.ImportRefused(obstacle.get());
    }
    subtree.moveInto(tree, zxid);
    if (level >= TreeSnapshot.ImportZxid.LEVEL) {
      tree.noteImport(subtree.target());
    }
    end(ImportPhase.FINISHED);
    return state();
  }

  /** No client notices the pages of a subtree. So after a killed command, they could take their memory forever. */
  void maybeExpire() {
    if (tree.subtree.isPresent() && tree.subtree.get().deadlineMillis() <= tree.timeMillis()) {
      end(ImportPhase.GIVEN_UP);
    }
  }

  private TreeReply giveUp() {
    if (tree.attempt.phase() == ImportPhase.FINISHED) {
      return hasEnded();
    }
    end(ImportPhase.GIVEN_UP);
    return state();
  }

  private void end(ImportPhase phase) {
    tree.attempt = tree.attempt.withPhase(phase);
    tree.imported = new Znodes();
    tree.subtree = Optional.empty();
  }

  private TreeReply hasEnded() {
    return new TreeReply.ImportRefused("the import %s %s".formatted(tree.attempt.number(),
        tree.attempt.phase() == ImportPhase.FINISHED ? "has finished" : "was given up"));
  }
}
