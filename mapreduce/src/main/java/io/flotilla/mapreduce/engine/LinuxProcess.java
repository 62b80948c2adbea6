package io.flotilla.mapreduce.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A process as described in {@code /proc}. On other systems there are none. A process that has ended uses no memory.
 *
 * @param isFork whether it still runs its parent's program
 * @param rssLimit its {@code RLIMIT_RSS}, unsigned
 */
record LinuxProcess(long pid, long parent, long session, boolean isFork, long rssLimit) {
  static final long UNLIMITED = -1;

  private static final String PROC = "/proc";
  private static final int PF_FORKNOEXEC = 0x40;
  // The positions in the file "stat", counted from the field after the name.
  private static final int PARENT = 1;
  private static final int SESSION = 3;
  private static final int FLAGS = 6;
  private static final int RSS_LIMIT = 22;

  static List<Long> allPids() {
    List<Long> pids = new ArrayList<>();
    for (String name : Optional.ofNullable(new File(PROC).list()).orElse(new String[0])) {
      if (Character.isDigit(name.charAt(0))) {
        pids.add(Long.parseLong(name));
      }
    }
    return pids;
  }

  static Optional<LinuxProcess> of(long pid) {
    return parse(pid, read(pid, "stat"));
  }

  /** The name is in parentheses, and may contain any character. */
  static Optional<LinuxProcess> parse(long pid, String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
    if (fields.length <= RSS_LIMIT) {
      return Optional.empty();
    }
    return Optional.of(new LinuxProcess(pid, Long.parseLong(fields[PARENT]), Long.parseLong(fields[SESSION]),
        (Long.parseLong(fields[FLAGS]) & PF_FORKNOEXEC) != 0, Long.parseUnsignedLong(fields[RSS_LIMIT])));
  }

  /** The pages that it has written, also shared ones. Mapped files do not count, because the kernel can drop their pages. */
  long heldBytes() {
    return bytesIn(read(pid, "status"), "RssAnon", "RssShmem", "VmSwap");
  }

  /**
   * The private pages of a process that has started a program, and 0 for a fork. Only forks share such pages, so a sum over
   * processes counts none twice.
   */
  long programBytes() {
    return isForkNow() ? 0 : bytesIn(read(pid, "status"), "RssAnon", "VmSwap");
  }

  /** Like {@link #heldBytes}, but a shared page is divided among its processes. Slow, because the kernel visits each page. */
  long proportionalBytes() {
    if (usesMemoryOfParent()) {
      return 0;
    }
    String rollup = read(pid, "smaps_rollup");
    return rollup.contains("Pss_Anon") ? bytesIn(rollup, "Pss_Anon", "Pss_Shmem", "SwapPss") : heldBytes();
  }

  /**
   * Between {@code vfork} and {@code exec}, a process shows all its parent's pages as its own. An ordinary fork differs from its
   * parent, because it begins without the pages of mapped files.
   */
  private boolean usesMemoryOfParent() {
    if (!isForkNow()) {
      return false;
    }
    String own = read(pid, "status");
    String parents = read(parent, "status");
    return bytesIn(own, "VmSize") == bytesIn(parents, "VmSize") && bytesIn(own, "RssFile") == bytesIn(parents, "RssFile");
  }

  private boolean isForkNow() {
    return of(pid).map(LinuxProcess::isFork).orElse(false);
  }

  /** Adds up lines such as {@code RssAnon: 120 kB}. A missing line counts as 0. */
  private static long bytesIn(String lines, String... names) {
    long kibibytes = 0;
    for (String name : names) {
      String label = "\n" + name + ":";
      int at = lines.indexOf(label);
      if (at >= 0) {
        kibibytes += Long.parseLong(lines.substring(at + label.length(), lines.indexOf(" kB", at)).strip());
      }
    }
    return kibibytes << 10;
  }

  /** Empty if the process has ended, or hides the file. */
  private static String read(long pid, String file) {
    try {
      return new String(Files.readAllBytes(Path.of(PROC, Long.toString(pid), file)), ISO_8859_1);
    } catch (IOException _) {
      return "";
    }
  }
}
