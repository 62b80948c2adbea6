package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Identity;
import io.flotilla.zookeeper.wire.Jute;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** Answers an administrator's queries. They need no session and bypass ACLs. No reply has the hash of a password. */
final class Browsing {
  private static final int MAX_ACL_ENTRIES = 100;
  /** A single name can have 1 MiB, so a limit on the items alone would not keep a page within one message. */
  private static final int MAX_PAGE_BYTES = 256 * 1024;

  private final Tree tree;

  Browsing(Tree tree) {
    this.tree = tree;
  }

  TreeReply describe(String path) {
    return ifFound(tree.znodes.get(path), znode -> {
      List<Acl> shown = znode.acl().stream().limit(MAX_ACL_ENTRIES).map(Browsing::withoutHash).toList();
      Znode outline = znode.withAcl(shown, znode.aclVersion()).withoutBytes();
      return new TreeReply.Described(outline, znode.stat().getDataLength(), znode.acl().size());
    });
  }

  private static Acl withoutHash(Acl entry) {
    Identity named = entry.identity();
    return named.scheme().equals(Identity.DIGEST)
        ? new Acl(entry.permissions(), new Identity(Identity.DIGEST, named.user() + ":x")) : entry;
  }

  TreeReply data(String path) {
    return ifFound(tree.znodes.get(path), znode -> new TreeReply.Data(znode.data().orElse(new byte[0])));
  }

  TreeReply children(TreeQuery.ListChildren query) {
    return ifFound(tree.znodes.get(query.path()), _ -> {
      Page<TreeReply.Child> page = new Page<>(query.limit());
      tree.znodes.visitChildrenFrom(query.path(), query.start(), (name, child) -> page.offer(childOf(name, child), name));
      return new TreeReply.ChildPage(page.items, page.nextStart(TreeReply.Child::name));
    });
  }

  /** The children of one multi share their zxid, and stay in the order of their names. */
  TreeReply oldestChildren(TreeQuery.ListOldestChildren query) {
    record Dated(long zxid, TreeReply.Child child) {}
    return ifFound(tree.znodes.get(query.path()), _ -> {
      NavigableSet<Dated> oldest = new TreeSet<>(Comparator.comparingLong(Dated::zxid).thenComparing(each -> each.child.name()));
      tree.znodes.visitChildrenFrom(query.path(), "", (name, child) -> {
        oldest.add(new Dated(child.created().zxid(), childOf(name, child)));
        if (oldest.size() > query.limit()) {
          oldest.removeLast();
        }
        return true;
      });
      Page<TreeReply.Child> page = new Page<>(query.limit());
      oldest.forEach(each -> page.offer(each.child, each.child.name()));
      return new TreeReply.ChildPage(page.items, Optional.empty());
    });
  }

  private static TreeReply.Child childOf(String name, Znode child) {
    return new TreeReply.Child(name, child.kind(), child.stat().getDataLength(), child.children().count());
  }

  TreeReply sessions(TreeQuery.ListSessions query) {
    Page<TreeReply.SessionInfo> page = new Page<>(query.limit());
    tree.sessions.visitFrom(query.start(), session -> {
      NavigableSet<String> ephemerals = tree.znodes.ephemeralsOf(session.id());
      Optional<String> first = ephemerals.stream().findFirst();
      return page.offer(new TreeReply.SessionInfo(session.id(), session.login().timeoutMillis(), ephemerals.size(), first),
          first.orElse(""));
    });
    return new TreeReply.SessionPage(page.items, page.leftOut.map(TreeReply.SessionInfo::id));
  }

  TreeReply ephemerals(TreeQuery.ListEphemerals query) {
    return ifFound(tree.sessions.get(query.sessionId()), session -> {
      NavigableSet<String> all = tree.znodes.ephemeralsOf(session.id());
      Page<String> page = new Page<>(query.limit());
      for (String path : all.tailSet(query.start())) {
        if (!page.offer(path, path)) {
          break;
        }
      }
      return new TreeReply.EphemeralPage(session.login().timeoutMillis(), all.size(), page.items, page.nextStart(path -> path));
    });
  }

  private static <T> TreeReply ifFound(Optional<T> found, Function<T, TreeReply> reply) {
    return found.map(reply).orElseGet(TreeReply.NotFound::new);
  }

  /** Takes items until it is full, and always the first. */
  private static final class Page<T> {
    private final List<T> items = new ArrayList<>();
    private final int limit;
    private Optional<T> leftOut = Optional.empty();
    private int bytes;

    Page(int limit) {
      this.limit = limit;
    }

    /** Returns whether the page has taken the item. {@code text} is the part of it that can be long. */
    boolean offer(T item, String text) {
      bytes += Jute.sizeOf(text);
      if (!items.isEmpty() && (items.size() >= limit || bytes > MAX_PAGE_BYTES)) {
        leftOut = Optional.of(item);
        return false;
      }
      return items.add(item);
    }

    /** The shortest text that separates this page from the next. A whole name might not fit into a URL. */
    Optional<String> nextStart(Function<T, String> nameOf) {
      return leftOut.map(nameOf).map(next ->
          next.substring(0, Arrays.mismatch(nameOf.apply(items.getLast()).toCharArray(), next.toCharArray()) + 1));
    }
  }
}
