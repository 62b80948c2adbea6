package io.flotilla.os;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.slf4j.event.Level;

/**
 * Divides the process's limit of open files ({@code ulimit -n}). The database and the tasks have a share that no connection
 * can take. Otherwise idle clients could keep the node from opening a file, and so from writing.
 *
 * @param hasFileStore if so, HTTP and ZooKeeper's port give half of their shares to the S3 port and the chunks
 */
public record OpenFiles(long limit, boolean hasFileStore) {
  /** For the JVM's own files and its jars, and for the files of tasks. */
  private static final int FIXED = 256;
  private static final int MIN_SHARE = 16;
  private static final int MAX_SHARE = 10_000_000;
  private static final int AMPLE_CONNECTIONS = 250;

  public OpenFiles(long limit) {
    this(limit, false);
  }

  /** The limit of this process. The JVM has raised it to the hard limit. */
  public static OpenFiles ofProcess() {
    return new OpenFiles(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        && unix.getMaxFileDescriptorCount() > 0 ? unix.getMaxFileDescriptorCount() : Integer.MAX_VALUE);
  }

  public OpenFiles withFileStore(boolean isOn) {
    return new OpenFiles(limit, isOn);
  }

  public int forDatabase() {
    return share(20);
  }

  public int forHttp() {
    return shareBesideFileStore(44);
  }

  /** A node with ZooKeeper's port takes this from the share of HTTP. */
  public int forZooKeeper() {
    return shareBesideFileStore(28);
  }

  public int forHttpBesideZooKeeper() {
    return shareBesideFileStore(16);
  }

  public int forS3() {
    return share(7);
  }

  /** For connections to the chunk port. As many again remain for those to other nodes, and for the files of chunks. */
  public int forChunks() {
    return share(5);
  }

  /** For connections from other nodes and Java clients. As many again remain for the connections to them. */
  public int forRemoting() {
    return share(14);
  }

  /** For connections that fetch map output. As many again remain for the files that they read. */
  public int forShuffle() {
    return share(4);
  }

  private int shareBesideFileStore(int percent) {
    return share(hasFileStore ? percent / 2 : percent);
  }

  private int share(int percent) {
    return Math.clamp((Math.min(limit, Integer.MAX_VALUE) - FIXED) * percent / 100, MIN_SHARE, MAX_SHARE);
  }

  /** The log level for a limit that was lowered to {@code allowed}. With a large heap, that is normal for an automatic limit. */
  public static Level severityOfShortage(boolean isAuto, int allowed) {
    return isAuto && allowed >= AMPLE_CONNECTIONS ? Level.INFO : Level.WARN;
  }
}
