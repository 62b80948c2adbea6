package io.flotilla.persistence.rocksdb;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The keys of the database. The first byte of a key is its type. Numbers are positive and big-endian, so keys sort in numeric order. Each
 * persistence id follows its length, so the keys of one id are never between those of another.
 *
 * <pre>
 * records:  03                                 the node's own record
 *           04                                 the marks of its quarantined replicas
 *           05                                 the list of the journal's segments
 *           20 length persistenceId sequenceNr an event
 *           30 length persistenceId 0          the deletions, with the highest sequence number ever used
 *           40 length persistenceId sequenceNr manifest of a snapshot
 *           50 contentId chunk                 a snapshot's content that fits into one chunk
 *           60 length persistenceId sequenceNr metadata of a snapshot, if it has any
 * content:  contentId chunk                    a snapshot's content in chunks
 * </pre>
 *
 * <p>The types 01, 02 and 10 belong to {@link Format1Reader}.
 */
final class KeyLayout {
  private static final byte EVENT = 0x20;
  private static final byte DELETION = 0x30;
  private static final byte MANIFEST = 0x40;
  private static final byte SMALL_CONTENT = 0x50;
  private static final byte SNAPSHOT_METADATA = 0x60;

  private KeyLayout() {}

  static byte[] nodeRecord() {
    return new byte[] {0x03};
  }

  static byte[] quarantineRecord() {
    return new byte[] {0x04};
  }

  static byte[] segmentList() {
    return new byte[] {0x05};
  }

  static byte[] event(String persistenceId, long sequenceNr) {
    return key(EVENT, persistenceId, sequenceNr);
  }

  static byte[] deletion(String persistenceId) {
    return key(DELETION, persistenceId, 0);
  }

  static byte[] manifest(String persistenceId, long sequenceNr) {
    return key(MANIFEST, persistenceId, sequenceNr);
  }

  static byte[] snapshotMetadata(String persistenceId, long sequenceNr) {
    return key(SNAPSHOT_METADATA, persistenceId, sequenceNr);
  }

  static byte[] firstManifest() {
    return new byte[] {MANIFEST};
  }

  /** Sorts after all manifests. */
  static byte[] lastManifest() {
    return new byte[] {MANIFEST + 1};
  }

  /** The sequence number in the key of an event or a manifest. */
  static long sequenceNr(byte[] key) {
    return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
  }

  static byte[] smallContent(long contentId) {
    return ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES).put(SMALL_CONTENT).putLong(contentId).putInt(0).array();
  }

  /** The content id in a key from {@link #smallContent}. */
  static long smallContentId(byte[] key) {
    return ByteBuffer.wrap(key).getLong(1);
  }

  static byte[] chunk(long contentId, int chunk) {
    return ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(contentId).putInt(chunk).array();
  }

  /** The content id in the key of a chunk. */
  static long contentId(byte[] chunkKey) {
    return ByteBuffer.wrap(chunkKey).getLong();
  }

  private static byte[] key(byte type, String persistenceId, long sequenceNr) {
    byte[] id = persistenceId.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(1 + Integer.BYTES + id.length + Long.BYTES).put(type).putInt(id.length).put(id).putLong(sequenceNr).array();
  }
}
