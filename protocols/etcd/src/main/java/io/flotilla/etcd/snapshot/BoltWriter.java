package io.flotilla.etcd.snapshot;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Builds the pages of a bbolt database from sorted records, bottom up. It holds only the unfinished page of each level.
 * The two meta pages come first in a file, but are known only at the end, so the caller writes them.
 */
final class BoltWriter {
  static final int PAGE_BYTES = 4096;
  /** A leaf of one page would often be half empty. bbolt splits a longer one when it changes it. */
  private static final int LEAF_BYTES = 8 * PAGE_BYTES;
  /** So many of etcd's keys fit into one page. */
  private static final int MAX_CHILDREN = 120;
  /** bbolt panics when it rebalances below a branch with one child. */
  private static final int MIN_CHILDREN = 2;

  private record Item(byte[] key, byte[] value) {}

  private record Child(byte[] firstKey, long page) {}

  private final Consumer<byte[]> out;
  private final List<Item> buckets = new ArrayList<>();
  private final List<Item> leaf = new ArrayList<>();
  /** The children that have no parent yet. Those of level 0 are leaves. */
  private final List<List<Child>> levels = new ArrayList<>();
  private long leafBytes;
  private long nextPage = Bolt.META_PAGES;

  /** {@code out} gets the pages in their order. */
  BoltWriter(Consumer<byte[]> out) {
    this.out = out;
  }

  /** Adds a record to the current bucket. Keys must ascend. */
  void add(byte[] key, byte[] value) {
    long bytes = (long) Bolt.ELEMENT_BYTES + key.length + value.length;
    if (!leaf.isEmpty() && Bolt.HEADER_BYTES + leafBytes + bytes > LEAF_BYTES) {
      endLeaf();
    }
    leaf.add(new Item(key, value));
    leafBytes += bytes;
  }

  /** Gives the records since the previous call this name. Names must ascend. */
  void endBucket(byte[] name) {
    long root = leaf.isEmpty() ? writeLeaf(List.of(), 0) : endTree();
    buckets.add(new Item(name, Bolt.newBuffer(Bolt.BUCKET_BYTES).putLong(root).array()));
  }

  Bolt.Meta finish() {
    long root = writeLeaf(buckets, Bolt.IS_BUCKET);
    return new Bolt.Meta(PAGE_BYTES, root, nextPage, 1);
  }

  private void endLeaf() {
    addChild(0, new Child(leaf.getFirst().key(), writeLeaf(leaf, 0)));
    leaf.clear();
    leafBytes = 0;
  }

  private void addChild(int level, Child child) {
    if (level == levels.size()) {
      levels.add(new ArrayList<>());
    }
    List<Child> children = levels.get(level);
    children.add(child);
    if (children.size() == MAX_CHILDREN + MIN_CHILDREN) {
      endBranch(level, children.subList(0, MAX_CHILDREN));
    }
  }

  private void endBranch(int level, List<Child> children) {
    Child branch = new Child(children.getFirst().firstKey(), writeBranch(children));
    children.clear();
    addChild(level + 1, branch);
  }

  /** Returns the root. Only the highest level can have a single child. */
  private long endTree() {
    endLeaf();
    for (int level = 0; levels.get(level).size() > 1; level++) {
      endBranch(level, levels.get(level));
    }
    long root = levels.getLast().getFirst().page();
    levels.clear();
    return root;
  }

  private long writeLeaf(List<Item> items, int flags) {
    int dataBytes = 0;
    for (Item item : items) {
      dataBytes += item.key().length + item.value().length;
    }
    long id = nextPage;
    ByteBuffer page = newPage(Bolt.LEAF, items.size(), dataBytes);
    int offset = items.size() * Bolt.ELEMENT_BYTES;
    for (Item item : items) {
      page.putInt(flags).putInt(offset).putInt(item.key().length).putInt(item.value().length);
      offset += item.key().length + item.value().length - Bolt.ELEMENT_BYTES;
    }
    items.forEach(item -> page.put(item.key()).put(item.value()));
    write(page);
    return id;
  }

  private long writeBranch(List<Child> children) {
    long id = nextPage;
    ByteBuffer page = newPage(Bolt.BRANCH, children.size(), children.stream().mapToInt(child -> child.firstKey().length).sum());
    int offset = children.size() * Bolt.ELEMENT_BYTES;
    for (Child child : children) {
      page.putInt(offset).putInt(child.firstKey().length).putLong(child.page());
      offset += child.firstKey().length - Bolt.ELEMENT_BYTES;
    }
    children.forEach(child -> page.put(child.firstKey()));
    write(page);
    return id;
  }

  @SuppressWarnings("ByteBufferBackingArray") // Each page has an array of its own.
  private void write(ByteBuffer page) {
    out.accept(page.array());
  }

  private ByteBuffer newPage(short type, int elements, int dataBytes) {
    int pages = Math.ceilDiv(Bolt.HEADER_BYTES + elements * Bolt.ELEMENT_BYTES + dataBytes, PAGE_BYTES);
    ByteBuffer page = Bolt.newBuffer(pages * PAGE_BYTES).putLong(nextPage).putShort(type).putShort((short) elements).putInt(pages - 1);
    nextPage += pages;
    return page;
  }
}
