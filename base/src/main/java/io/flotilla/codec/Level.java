package io.flotilla.codec;

/**
 * The levels of the stored formats and of the messages. A program writes only what the current level allows, so that
 * nodes of two versions can work together. See docs/compatibility.md.
 *
 * <p>Level 8: A session refuses a different write with a used sequence number. A job may name an encoding. A job lists the keys that it
 * writes, and below this level a failed job deletes none. A lifecycle rule can keep an upload beyond its lifetime. After a return
 * to copies of the data folders, the zxid and the ids of objects' versions can be raised. A backup names its cluster, and says whether that
 * has access control. A bucket whose restore has stopped stays closed, and can be deleted.
 * A node reports its deaths during the planning of a job, and a failed job keeps the number of its retries.
 * etcd's floor keeps its previous values under a quota too.
 */
public final class Level {
  /** The level of every group until it is raised. */
  public static final int FIRST = 1;
  /**
   * The lowest level at which this program serves, and from which a rolling upgrade starts. An older cluster is raised to it first. So
   * only state machines know the levels below it, because they replay old logs. Each release moves the floor up.
   */
  public static final int FLOOR = 7;
  /** The highest level that this program knows. */
  public static final int HIGHEST = 8;

  private Level() {}
}
