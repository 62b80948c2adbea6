package io.flotilla.raft;

import static io.flotilla.raft.Checks.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The log in memory: the entries after a base. Earlier entries are applied, and are stored in the journal or in a snapshot.
 *
 * <p>Each version of a log is immutable, but appending is cheap: the new version shares its array with the old one, like Go's slices. The first
 * append to a version uses the free space after its end. Another append to the same version copies the array. All versions of a log must be used
 * by the same thread.
 */
public final class EntryLog {
  /** The array that versions of a log share. Only positions from {@code used} on are written. No version includes them yet. */
  private static final class Shared {
    final LogEntry[] entries;
    int used;

    Shared(int capacity) {
      entries = new LogEntry[capacity];
    }
  }

  private static final int MIN_CAPACITY = 64;

  private final long baseIndex;
  private final long baseTerm;
  private final Membership baseMembership;
  private final long baseTimeMillis;
  private final Shared shared;
  private final int count;
  private final long sizeBytes;
  private final List<LogEntry.Reconfiguration> reconfigurations;

  private EntryLog(long baseIndex, long baseTerm, Membership baseMembership, long baseTimeMillis, Shared shared, int count,
      long sizeBytes, List<LogEntry.Reconfiguration> reconfigurations) {
    this.baseIndex = baseIndex;
    this.baseTerm = baseTerm;
    this.baseMembership = baseMembership;
    this.baseTimeMillis = baseTimeMillis;
    this.shared = shared;
    this.count = count;
    this.sizeBytes = sizeBytes;
    this.reconfigurations = reconfigurations;
  }

  /** The log of a new group: no entries, at time 0. */
  public static EntryLog empty(Membership bootstrap) {
    return empty(0, 0, bootstrap, 0);
  }

  /** A log without entries, whose next entry gets {@code baseIndex + 1}. */
  public static EntryLog empty(long baseIndex, long baseTerm, Membership baseMembership, long baseTimeMillis) {
    return new EntryLog(baseIndex, baseTerm, baseMembership, baseTimeMillis, new Shared(MIN_CAPACITY), 0, 0, List.of());
  }

  /** The index before the first entry in memory. */
  public long baseIndex() {
    return baseIndex;
  }

  public long baseTerm() {
    return baseTerm;
  }

  /** The membership as of {@link #baseIndex}. */
  public Membership baseMembership() {
    return baseMembership;
  }

  /** The group's time as of {@link #baseIndex}. */
  public long baseTimeMillis() {
    return baseTimeMillis;
  }

  public long lastIndex() {
    return baseIndex + count;
  }

  public long lastTerm() {
    return count == 0 ? baseTerm : at(count - 1).term();
  }

  /** The size of the entries in memory, in bytes. */
  public long sizeBytes() {
    return sizeBytes;
  }

  /** The term at an index from {@link #baseIndex} to {@link #lastIndex}. */
  public long termAt(long index) {
    return index == baseIndex ? baseTerm : entry(index).term();
  }

  /** The group's time as of {@link #lastIndex}: that of the last command. */
  public long lastTimeMillis() {
    return timeMillisAt(lastIndex());
  }

  private long timeMillisAt(long index) {
    for (long earlier = index; earlier > baseIndex; earlier--) {
      if (entry(earlier) instanceof LogEntry.Command command) {
        return command.timeMillis();
      }
    }
    return baseTimeMillis;
  }

  /** Whether the term at {@code index} is known here. */
  public boolean covers(long index) {
    return index >= baseIndex && index <= lastIndex();
  }

  /** Whether this log holds an entry (or its base) with that index and term. */
  public boolean matches(long index, long term) {
    return covers(index) && termAt(index) == term;
  }

  public LogEntry entry(long index) {
    check(index > baseIndex && index <= lastIndex(), "index %d in (%d, %d]", index, baseIndex, lastIndex());
    return at((int) (index - baseIndex - 1));
  }

  /** The membership in force: the latest in the log, committed or not (§6). */
  public Membership membership() {
    return reconfigurations.isEmpty() ? baseMembership : reconfigurations.getLast().membership();
  }

  /** The index of the entry that holds {@link #membership}, or {@link #baseIndex} if the base holds it. */
  public long membershipIndex() {
    return reconfigurations.isEmpty() ? baseIndex : reconfigurations.getLast().index();
  }

  /** The membership in force as of {@code index}. */
  public Membership membershipAt(long index) {
    Membership membership = baseMembership;
    for (LogEntry.Reconfiguration reconfiguration : reconfigurations) {
      if (reconfiguration.index() <= index) {
        membership = reconfiguration.membership();
      }
    }
    return membership;
  }

  /**
   * The memberships of which any may be in force if everything up to {@code index} is committed, and perhaps more: the one as of {@code index}
   * and all later ones, in log order.
   */
  public List<Membership> membershipsFrom(long index) {
    List<Membership> memberships = new ArrayList<>(List.of(membershipAt(index)));
    reconfigurations.stream().filter(reconfiguration -> reconfiguration.index() > index)
        .forEach(reconfiguration -> memberships.add(reconfiguration.membership()));
    return memberships;
  }

  /** The entries from {@code firstIndex} to {@code lastIndex}, both included. Empty if {@code firstIndex} is greater. */
  public List<LogEntry> entries(long firstIndex, long lastIndex) {
    if (firstIndex > lastIndex) {
      return List.of();
    }
    check(firstIndex > baseIndex && lastIndex <= lastIndex(), "[%d, %d] in (%d, %d]", firstIndex, lastIndex,
        baseIndex, lastIndex());
    int start = (int) (firstIndex - baseIndex - 1);
    int length = (int) (lastIndex - firstIndex + 1);
    return length == 1 ? List.of(at(start)) : List.of(Arrays.copyOfRange(shared.entries, start, start + length));
  }

  /**
   * The entries from {@code firstIndex} on that fit in one message.
   *
   * @return at most {@code maxEntries} entries with at most {@code maxBytes} in total, but at least one if there is any
   */
  public List<LogEntry> batch(long firstIndex, int maxEntries, long maxBytes) {
    long lastIndex = firstIndex - 1;
    long bytes = 0;
    while (lastIndex < lastIndex() && lastIndex - firstIndex + 1 < maxEntries) {
      bytes += entry(lastIndex + 1).sizeBytes();
      if (bytes > maxBytes && lastIndex >= firstIndex) {
        break;
      }
      lastIndex++;
    }
    return entries(firstIndex, lastIndex);
  }

  /** This log with more entries. If the index of the first one is taken, they replace everything from there on. */
  public EntryLog append(List<? extends LogEntry> entries) {
    if (entries.isEmpty()) {
      return this;
    }
    EntryLog kept = truncateFrom(entries.getFirst().index());
    Shared target = kept.roomFor(entries.size());
    long bytes = kept.sizeBytes;
    long previousIndex = kept.lastIndex();
    long previousTerm = kept.lastTerm();
    List<LogEntry.Reconfiguration> memberships = kept.reconfigurations;
    for (LogEntry entry : entries) {
      check(entry.index() == previousIndex + 1, "index %d follows %d", entry.index(), previousIndex);
      check(entry.term() >= previousTerm, "term %d of index %d is not below %d", entry.term(), entry.index(), previousTerm);
      target.entries[target.used++] = entry;
      bytes += entry.sizeBytes();
      previousIndex = entry.index();
      previousTerm = entry.term();
      if (entry instanceof LogEntry.Reconfiguration reconfiguration) {
        memberships = new ArrayList<>(memberships);
        memberships.add(reconfiguration);
      }
    }
    return new EntryLog(baseIndex, baseTerm, baseMembership, baseTimeMillis, target, kept.count + entries.size(), bytes, memberships);
  }

  /** This log without the entries from {@code index} on. */
  public EntryLog truncateFrom(long index) {
    check(index > baseIndex, "index %d is after the base %d", index, baseIndex);
    if (index > lastIndex()) {
      return this;
    }
    int kept = (int) (index - baseIndex - 1);
    long bytes = sizeBytes;
    for (int position = kept; position < count; position++) {
      bytes -= at(position).sizeBytes();
    }
    return new EntryLog(baseIndex, baseTerm, baseMembership, baseTimeMillis, shared, kept, bytes,
        reconfigurations.stream().filter(reconfiguration -> reconfiguration.index() < index).toList());
  }

  /**
   * This log with its base moved up to {@code index}, which the log must cover. The result has its own array, so the dropped entries can be
   * freed.
   */
  public EntryLog compactTo(long index) {
    if (index <= baseIndex) {
      return this;
    }
    EntryLog compacted = empty(index, termAt(index), membershipAt(index), timeMillisAt(index));
    return compacted.append(entries(index + 1, lastIndex()));
  }

  /**
   * Drops the oldest entries if the log is larger than {@code maxBytes} and at least half of its entries may go. Keeps about half of
   * {@code maxBytes}, so that the log is rarely copied.
   *
   * @param lastDisposable the entries after this index are kept
   */
  public EntryLog trimmed(long maxBytes, long lastDisposable) {
    if (sizeBytes <= maxBytes || 2 * (lastDisposable - baseIndex) < count) {
      return this;
    }
    long newBase = baseIndex;
    for (long bytes = sizeBytes; bytes > maxBytes / 2 && newBase < lastDisposable; newBase++) {
      bytes -= entry(newBase + 1).sizeBytes();
    }
    return compactTo(newBase);
  }

  /**
   * What remains of this log after a snapshot is installed: the entries after the snapshot if this log contains its last entry, otherwise none
   * (Figure 13, steps 6 and 7).
   *
   * @param timeMillis the group's time when the snapshot was installed
   */
  public EntryLog afterSnapshot(long lastIncludedIndex, long lastIncludedTerm, Membership membership, long timeMillis) {
    return matches(lastIncludedIndex, lastIncludedTerm)
        ? compactTo(lastIncludedIndex)
        : empty(lastIncludedIndex, lastIncludedTerm, membership, timeMillis);
  }

  private LogEntry at(int position) {
    return shared.entries[position];
  }

  /** The shared array if no other version has used the space after this version's end and there is enough of it. Otherwise a copy. */
  private Shared roomFor(int more) {
    if (shared.used == count && shared.entries.length - count >= more) {
      return shared;
    }
    Shared copy = new Shared(Math.max(MIN_CAPACITY, (count + more) * 2));
    System.arraycopy(shared.entries, 0, copy.entries, 0, count);
    copy.used = count;
    return copy;
  }

  @Override
  public String toString() {
    return "EntryLog(%d, %d] lastTerm=%d".formatted(baseIndex, lastIndex(), lastTerm());
  }
}
