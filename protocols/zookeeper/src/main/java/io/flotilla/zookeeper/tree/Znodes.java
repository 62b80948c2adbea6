package io.flotilla.zookeeper.tree;

import io.flotilla.raft.machine.CopyOnWriteTree;
import io.flotilla.raft.machine.meter.Amount;
import io.flotilla.zookeeper.wire.Jute;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/** The znodes by path, with two indexes: the ephemeral ones by session, and those that end on their own by time. */
final class Znodes {
  private static final int BYTES_PER_INDEX_ENTRY = 112;
  private static final int MANY_CHILDREN = 1_000;

  private final CopyOnWriteTree<FlatZnode> byKey = new CopyOnWriteTree<>();
  private final Map<Long, NavigableSet<String>> ephemerals = new HashMap<>();
  private final NavigableSet<Due> due = new TreeSet<>(Comparator.comparingLong(Due::timeMillis).thenComparing(Due::path));
  private final SharedAcls acls = new SharedAcls();
  private final List<ZnodeView> views = new ArrayList<>();
  /** After a change, all sessions that watch a parent list it. Writes wait while a list is encoded. */
  private Optional<ChildList> latestList = Optional.empty();
  private long ephemeralCount;
  private long sizeBytes;

  record Due(long timeMillis, String path) {}

  private record ChildList(byte[] prefix, int count, byte[] names) {}

  /** Any text may be looked up. One with a zero character must not be mistaken for a key. */
  Optional<Znode> get(String path) {
    return path.indexOf('\0') >= 0 ? Optional.empty() : Optional.ofNullable(byKey.get(Paths.keyOf(path))).map(FlatZnode::toZnode);
  }

  /** Stores or removes a znode, and returns the previous one. */
  Optional<Znode> set(String path, Optional<Znode> next) {
    byte[] key = Paths.keyOf(path);
    FlatZnode flat = next.isPresent() ? FlatZnode.of(next.get(), acls.acquire(next.get().acl())) : null;
    FlatZnode replaced = flat == null ? byKey.remove(key) : byKey.put(key, flat);
    Optional<Znode> previous = Optional.ofNullable(replaced).map(FlatZnode::toZnode);
    if (previous.isPresent()) {
      sizeBytes -= sizeOf(key, replaced);
      acls.release(replaced.acl());
      unindex(path, previous.get());
    }
    if (next.isPresent()) {
      sizeBytes += sizeOf(key, flat);
      index(path, next.get());
    }
    if (previous.isPresent() != next.isPresent() && latestList.isPresent() && startsWith(key, latestList.get().prefix())) {
      latestList = Optional.empty();
    }
    if (!views.isEmpty()) {
      views.forEach(view -> view.onChange(key, replaced, flat));
      views.removeIf(view -> !view.isOpen());
    }
    return previous;
  }

  private void index(String path, Znode znode) {
    znode.dueMillis().ifPresent(timeMillis -> due.add(new Due(timeMillis, path)));
    if (znode.kind() instanceof ZnodeKind.Ephemeral(long sessionId)) {
      ephemerals.computeIfAbsent(sessionId, _ -> new TreeSet<>()).add(path);
      ephemeralCount++;
    }
  }

  private void unindex(String path, Znode znode) {
    znode.dueMillis().ifPresent(timeMillis -> due.remove(new Due(timeMillis, path)));
    if (znode.kind() instanceof ZnodeKind.Ephemeral(long sessionId)) {
      ephemerals.get(sessionId).remove(path);
      ephemerals.remove(sessionId, Collections.emptySet());
      ephemeralCount--;
    }
  }

  private static long sizeOf(byte[] key, FlatZnode znode) {
    return znode.sizeBytes(key) + (znode.kind() instanceof ZnodeKind.Persistent ? 0 : BYTES_PER_INDEX_ENTRY + key.length);
  }

  /** Writes the names of a znode's children in the order of their bytes, until the output exceeds the limit. Returns their number. */
  int writeChildren(String path, Jute.Writer out, int maxBytes) {
    byte[] prefix = Paths.childPrefixOf(path);
    if (latestList.isPresent() && Arrays.equals(latestList.get().prefix(), prefix)) {
      out.writeEncoded(latestList.get().names());
      return latestList.get().count();
    }
    int start = out.sizeBytes();
    int[] count = {0};
    byKey.scan(prefix, (key, _) -> startsWith(key, prefix) && ++count[0] > 0 && out.writeText(key, prefix.length).sizeBytes() <= maxBytes);
    if (count[0] >= MANY_CHILDREN && out.sizeBytes() <= maxBytes) {
      latestList = Optional.of(new ChildList(prefix, count[0], out.copyFrom(start)));
    }
    return count[0];
  }

  /** Passes the children whose names are not before {@code start} to the visitor, in that order, until it returns false. */
  void visitChildrenFrom(String path, String start, BiPredicate<String, Znode> visitor) {
    byte[] prefix = Paths.childPrefixOf(path);
    byte[] from = (new String(prefix, StandardCharsets.UTF_8) + start).getBytes(StandardCharsets.UTF_8);
    byKey.scan(from, (key, znode) -> startsWith(key, prefix)
        && visitor.test(new String(key, prefix.length, key.length - prefix.length, StandardCharsets.UTF_8), znode.toZnode()));
  }

  int countDescendants(String path, Znode znode) {
    byte[] prefix = Paths.grandchildPrefixOf(path);
    int[] count = {znode.children().count()};
    byKey.scan(prefix, (key, _) -> startsWith(key, prefix) && ++count[0] > 0);
    return count[0];
  }

  /** Passes the keys of all descendants to the visitor, with their znodes. */
  void visitDescendants(String path, BiConsumer<byte[], Znode> visitor) {
    for (byte[] prefix : List.of(Paths.childPrefixOf(path), Paths.grandchildPrefixOf(path))) {
      byKey.scan(prefix, (key, znode) -> {
        if (startsWith(key, prefix)) {
          visitor.accept(key, znode.toZnode());
        }
        return startsWith(key, prefix);
      });
    }
  }

  /** The number of the znodes from this one down, and the bytes of their data. */
  Amount amountOf(String path) {
    Amount[] sum = {get(path).map(znode -> new Amount(znode.dataBytes(), 1)).orElse(Amount.NONE)};
    visitDescendants(path, (_, znode) -> sum[0] = sum[0].plus(new Amount(znode.dataBytes(), 1)));
    return sum[0];
  }

  private static boolean startsWith(byte[] key, byte[] prefix) {
    return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }

  /** The result changes with the znodes. */
  NavigableSet<String> ephemeralsOf(long sessionId) {
    return ephemerals.getOrDefault(sessionId, Collections.emptyNavigableSet());
  }

  Optional<Due> firstDue() {
    return due.isEmpty() ? Optional.empty() : Optional.of(due.getFirst());
  }

  /** For a snapshot, which is written at once. */
  CopyOnWriteTree.View<FlatZnode> view() {
    return byKey.view();
  }

  ZnodeView limitedView(long maxReplacedBytes) {
    views.removeIf(view -> !view.isOpen());
    views.add(new ZnodeView(byKey.view(), maxReplacedBytes));
    return views.getLast();
  }

  long count() {
    return byKey.count();
  }

  long ephemeralCount() {
    return ephemeralCount;
  }

  DigestForms digestForms() {
    return acls.digestForms();
  }

  long sizeBytes() {
    return sizeBytes + acls.sizeBytes();
  }
}
