package io.flotilla.codec;

/**
 * The levels of the stored formats and of the messages. A program writes only what the current level allows, so that
 * nodes of two versions can work together. See docs/compatibility.md.
 *
 * <p>That page has the main features of each level. These smaller changes also wait for theirs.
 *
 * <p>Level 2: A listing or a batch examines at most 16 MiB of values that it does not return. Transactions that wait for a
 * key keep their order.
 *
 * <p>Level 3: Late table drops and S3 requests destroy nothing newer than their retry. Below it, only the receiving node
 * checks Flotilla-As-Of, and a backup is a single file that 1.0.0 can restore. Object metadata spills to disk, and objects
 * keep their tags and parts. A cluster can await its restore, records its last complete backup, and may have 1,000 groups
 * instead of 512. Nodes and clients get only the registry's changes. A table mutation examines at most 16 MiB, and refuses
 * an expired cell. Batches on hot keys go to one coordinator. The sessions of custom state machines and ZooKeeper's cached
 * responses are limited.
 *
 * <p>Level 4: The cluster records a partial backup, and what it lacks.
 *
 * <p>Level 5: etcd's sweep frees large deletions at the compacted revision, and defrag starts it. Using an etcd lease needs
 * the permission to write all its keys. A restored state machine sees its whole snapshot as available. Nodes tell each
 * other what is stalled or full, and the addresses of their ZooKeeper clients. A quarantined replica can be repaired.
 *
 * <p>Level 6: A job counts the files that it ignores. A node reports its address to its contacts. ZooKeeper's tree keeps
 * the use of its quotas.
 *
 * <p>Level 7: A stopping node reports that as a condition, and below this level does not answer. The note of a backup
 * replaces one from a clock that was far ahead. S3's continuation tokens begin with a letter. The journal writes new events to segments.
 * The reservation of a waiting request lasts longer as its claim ages.
 *
 * <p>Level 8: A session refuses a different write with a used sequence number. A job may name an encoding. A job lists the keys that it
 * writes, and below this level a failed job deletes none. A lifecycle rule can keep an upload beyond its lifetime. After a return
 * to copies of the data folders, the zxid and the ids of objects' versions can be raised. A backup names its cluster, and says whether that
 * has access control. A bucket whose restore has stopped stays closed, and can be deleted.
 */
public final class Level {
  /** The level of every group until it is raised. */
  public static final int FIRST = 1;
  /** The highest level that this program knows. */
  public static final int HIGHEST = 8;

  private Level() {}
}
