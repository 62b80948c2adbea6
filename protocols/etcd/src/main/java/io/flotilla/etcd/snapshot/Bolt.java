package io.flotilla.etcd.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;

/**
 * The file format of bbolt. Numbers are little-endian.
 *
 * <pre>
 * page            id (8 bytes), type (2), number of elements (2), number of additional pages (4), elements, their data
 * branch element  offset of its key (4), key length (4), id of the child page (8)
 * leaf element    flags (4), offset of its key (4), key length (4), value length (4). The value follows the key
 * bucket value    id of the root page (8), a counter (8). If the id is 0, the bucket's only page follows
 * </pre>
 *
 * An offset counts from its element. Pages 0 and 1 each have a {@link Meta}, and the one with the later transaction counts.
 */
final class Bolt {
  static final int HEADER_BYTES = 16;
  static final int ELEMENT_BYTES = 16;
  static final int BUCKET_BYTES = 16;
  static final int META_PAGES = 2;
  static final short BRANCH = 1;
  static final short LEAF = 2;
  /** The flag of a leaf element whose value is a bucket. */
  static final int IS_BUCKET = 1;

  private Bolt() {}

  static ByteBuffer newBuffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** The hash that etcd appends to a snapshot. */
  static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError("every JDK has SHA-256", impossible);
    }
  }

  /**
   * The header of a database.
   *
   * @param root the page of the bucket that contains all others
   * @param pages how many are in use. The file may be longer
   */
  record Meta(int pageBytes, long root, long pages, long transaction) {
    static final int BYTES = 80;
    private static final short TYPE = 4;
    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    /** bbolt then finds the free pages by itself. */
    private static final long NO_FREE_LIST = -1;
    private static final long FNV_START = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;

    @SuppressWarnings("ByteBufferBackingArray") // The page has an array of its own.
    byte[] toPage(long id) {
      ByteBuffer page = newBuffer(pageBytes).putLong(id).putShort(TYPE).position(HEADER_BYTES);
      page.putInt(MAGIC).putInt(VERSION).putInt(pageBytes).putInt(0);
      page.putLong(root).putLong(0).putLong(NO_FREE_LIST).putLong(pages).putLong(transaction);
      return page.putLong(checksumOf(page)).array();
    }

    static boolean hasMagic(ByteBuffer page) {
      return page.getInt(HEADER_BYTES) == MAGIC;
    }

    /** Empty if the page is damaged, or of another version. */
    static Optional<Meta> of(ByteBuffer page) {
      page.position(HEADER_BYTES + Integer.BYTES);
      int version = page.getInt();
      int pageBytes = page.getInt();
      int _ = page.getInt();
      long root = page.getLong();
      page.position(page.position() + 2 * Long.BYTES); // The root's counter, and the list of free pages.
      Meta meta = new Meta(pageBytes, root, page.getLong(), page.getLong());
      boolean isValid = hasMagic(page) && version == VERSION && page.getLong() == checksumOf(page);
      return isValid ? Optional.of(meta) : Optional.empty();
    }

    /** FNV-1a of the fields. */
    private static long checksumOf(ByteBuffer page) {
      long hash = FNV_START;
      for (int i = HEADER_BYTES; i < BYTES - Long.BYTES; i++) {
        hash = (hash ^ Byte.toUnsignedInt(page.get(i))) * FNV_PRIME;
      }
      return hash;
    }
  }
}
