package io.flotilla.etcd.snapshot;

import static io.flotilla.etcd.snapshot.BadSnapshotException.throwUnless;
import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the buckets of a bbolt database, and trusts none of its numbers. It enters each page only once, so a cycle is an error. */
final class BoltReader {
  private static final ValueLayout.OfShort SHORT = ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(LITTLE_ENDIAN);
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(LITTLE_ENDIAN);
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(LITTLE_ENDIAN);
  private static final int MIN_PAGE_BYTES = 512;
  private static final int MAX_PAGE_BYTES = 1 << 20;
  private static final int MAX_DEPTH = 32;
  /** Much more than the keys of etcd's own buckets have. */
  private static final int MAX_KEY_BYTES = 1024;
  /** More than any node accepts. */
  private static final int MAX_VALUE_BYTES = 65 << 20;

  /** A record of a leaf. {@code offset} is that of its value. */
  record Element(byte[] key, long offset, int valueBytes, boolean isBucket) {}

  interface Visitor {
    void visit(Element element) throws IOException;
  }

  /** The bytes of a page and of its additional pages. */
  private record Page(long start, long end) {}

  /** The keys that a page may have. {@code before} is empty in the last page of a level. */
  private record Bounds(byte[] from, Optional<byte[]> before) {
    static final Bounds ALL = new Bounds(new byte[0], Optional.empty());

    boolean contains(byte[] key) {
      return Arrays.compareUnsigned(from, key) <= 0 && (before.isEmpty() || Arrays.compareUnsigned(key, before.get()) < 0);
    }
  }

  private final MemorySegment file;
  private final Bolt.Meta meta;
  private final BitSet entered = new BitSet();
  private final Map<String, Element> buckets = new HashMap<>();

  BoltReader(MemorySegment file) throws IOException {
    this.file = file;
    meta = latestMeta(file);
    visit(enter(meta.root(), 0), Bounds.ALL, 0, bucket -> {
      throwUnless(bucket.isBucket() && bucket.valueBytes() >= Bolt.BUCKET_BYTES, bucket.offset(), "a bucket is malformed");
      buckets.put(new String(bucket.key(), ISO_8859_1), bucket);
    });
  }

  /** bbolt falls back to the other meta page if one is damaged. That would silently drop the last transaction. */
  static Bolt.Meta latestMeta(MemorySegment file) throws BadSnapshotException {
    Bolt.Meta first = metaAt(file, 0);
    Bolt.Meta second = metaAt(file, first.pageBytes());
    Bolt.Meta latest = second.transaction() > first.transaction() ? second : first;
    boolean isWhole = latest.pages() <= Math.min(Integer.MAX_VALUE, file.byteSize() / latest.pageBytes());
    throwUnless(isWhole, file.byteSize(), "the file is truncated: it must have %d pages of %d bytes".formatted(latest.pages(), latest.pageBytes()));
    return latest;
  }

  private static Bolt.Meta metaAt(MemorySegment file, long offset) throws BadSnapshotException {
    throwUnless(offset + Bolt.Meta.BYTES <= file.byteSize(), file.byteSize(), "the file is truncated, or is not a snapshot of etcd");
    ByteBuffer page = file.asSlice(offset, Bolt.Meta.BYTES).asByteBuffer().order(LITTLE_ENDIAN);
    throwUnless(offset > 0 || Bolt.Meta.hasMagic(page), offset, "the file is not a snapshot of etcd, or its start is damaged");
    return Bolt.Meta.of(page).filter(meta -> meta.pageBytes() >= MIN_PAGE_BYTES && meta.pageBytes() <= MAX_PAGE_BYTES)
        .orElseThrow(() -> new BadSnapshotException(offset, "a meta page is damaged"));
  }

  /** Visits the records of a bucket, from the highest key to the lowest. Each bucket can be read only once. */
  void visitBackwards(String name, Visitor visitor) throws IOException {
    Element bucket = buckets.get(name);
    throwUnless(bucket != null, meta.root() * meta.pageBytes(), "the database lacks etcd's bucket " + name);
    long root = file.get(LONG, bucket.offset());
    Page page = root == 0 ? new Page(bucket.offset() + Bolt.BUCKET_BYTES, bucket.offset() + bucket.valueBytes()) : enter(root, bucket.offset());
    visit(page, Bounds.ALL, 0, element -> {
      throwUnless(!element.isBucket(), element.offset(), "a record is marked as a bucket");
      visitor.visit(element);
    });
  }

  byte[] valueOf(Element element) {
    return bytesAt(element.offset(), element.valueBytes());
  }

  /** {@code reference} is the place of the id. */
  private Page enter(long id, long reference) throws BadSnapshotException {
    throwUnless(id >= Bolt.META_PAGES && id < meta.pages(), reference, "page " + id + " does not exist");
    long start = id * meta.pageBytes();
    long endId = id + 1 + Integer.toUnsignedLong(file.get(INT, start + 12));
    throwUnless(file.get(LONG, start) == id && endId <= meta.pages(), start, "the header of page " + id + " is damaged");
    throwUnless(entered.get((int) id, (int) endId).isEmpty(), reference, "page " + id + " is used twice");
    entered.set((int) id, (int) endId);
    return new Page(start, endId * meta.pageBytes());
  }

  private void visit(Page page, Bounds bounds, int depth, Visitor visitor) throws IOException {
    throwUnless(page.start() + Bolt.HEADER_BYTES <= page.end() && depth < MAX_DEPTH, page.start(), "a tree is malformed");
    short type = file.get(SHORT, page.start() + 8);
    throwUnless(type == Bolt.LEAF || type == Bolt.BRANCH, page.start(), "a page is neither a branch nor a leaf");
    List<Element> elements = elementsOf(page, type == Bolt.LEAF);
    throwUnless(!elements.isEmpty() || (type == Bolt.LEAF && depth == 0), page.start(), "a page is empty");
    Optional<byte[]> before = bounds.before();
    for (int i = elements.size() - 1; i >= 0; i--) {
      Element element = elements.get(i);
      throwUnless(new Bounds(bounds.from(), before).contains(element.key()), element.offset(), "a key is out of order");
      if (type == Bolt.LEAF) {
        visitor.visit(element);
      } else {
        long reference = offsetOfElement(page, i) + 8;
        visit(enter(file.get(LONG, reference), reference), new Bounds(element.key(), before), depth + 1, visitor);
      }
      before = Optional.of(element.key());
    }
  }

  /** bbolt leaves no gaps in a page. So a wrong count or length shows, although pages have no checksum. */
  private List<Element> elementsOf(Page page, boolean isLeaf) throws BadSnapshotException {
    int count = Short.toUnsignedInt(file.get(SHORT, page.start() + 10));
    long next = offsetOfElement(page, count);
    throwUnless(next <= page.end(), page.start(), "a page has too many elements");
    List<Element> elements = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      long at = offsetOfElement(page, i);
      long fields = isLeaf ? at + Integer.BYTES : at;
      int keyBytes = file.get(INT, fields + 4);
      int valueBytes = isLeaf ? file.get(INT, fields + 8) : 0;
      boolean hasSizes = keyBytes > 0 && keyBytes <= MAX_KEY_BYTES && valueBytes >= 0 && valueBytes <= MAX_VALUE_BYTES;
      boolean isInPlace = at + Integer.toUnsignedLong(file.get(INT, fields)) == next && next + keyBytes + valueBytes <= page.end();
      throwUnless(hasSizes && isInPlace, at, "an element has a wrong position or length");
      elements.add(new Element(bytesAt(next, keyBytes), next + keyBytes, valueBytes, isLeaf && file.get(INT, at) != 0));
      next += keyBytes + valueBytes;
    }
    return elements;
  }

  private static long offsetOfElement(Page page, int index) {
    return page.start() + Bolt.HEADER_BYTES + (long) index * Bolt.ELEMENT_BYTES;
  }

  private byte[] bytesAt(long offset, int length) {
    return file.asSlice(offset, length).toArray(ValueLayout.JAVA_BYTE);
  }
}
