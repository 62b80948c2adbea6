package io.flotilla.node;

import io.flotilla.cluster.access.Secrets;
import io.flotilla.os.DurableFiles;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** The token in a node's data folder. Its readers can read the data anyway, so the node accepts them as administrators. It is new at each start. */
public final class LocalToken {
  public static final String FILE = "access-token";
  /** Has the node's process id, and the address and port of its REST API. It is empty until the node holds that port. */
  public static final String ADDRESS_FILE = "http-address";

  private static final Pattern ADDRESS = Pattern.compile("([0-9]{1,18}) ([0-9a-f.:]+)\\S* ([0-9]{1,5})\n");

  private LocalToken() {}

  static String write(Path folder) {
    String token = "flotilla_local_" + Secrets.create();
    Path file = folder.resolve(FILE);
    try {
      Files.deleteIfExists(file);
      Files.writeString(folder.resolve(ADDRESS_FILE), "");
      DurableFiles.writeSecret(file, (token + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      warn(file, e);
    }
    return token;
  }

  static void writeAddress(Path folder, InetSocketAddress bound) {
    Path file = folder.resolve(ADDRESS_FILE);
    try {
      Files.writeString(file, ProcessHandle.current().pid() + " " + bound.getAddress().getHostAddress() + " " + bound.getPort() + "\n");
    } catch (IOException e) {
      warn(file, e);
    }
  }

  /** A full disk must not stop the node. */
  private static void warn(Path file, IOException cause) {
    LoggerFactory.getLogger(LocalToken.class).warn("Cannot write {}, so commands need another token: {}", file, cause.toString());
  }

  /** Whether the node of this folder listens at this address. Any other server could use the token to run code on the node. */
  public static boolean belongsTo(Path folder, InetSocketAddress server) throws IOException {
    Path file = folder.resolve(ADDRESS_FILE);
    if (!Files.exists(file)) {
      return isOfThisMachine(server.getAddress()); // A node before release 2.0.0, which this command line may be upgrading.
    }
    Matcher line = ADDRESS.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (!line.matches() || Integer.parseInt(line.group(3)) != server.getPort()) {
      return false;
    }
    boolean isRunning = ProcessHandle.of(Long.parseLong(line.group(1))).isPresent();
    return isRunning && covers(InetAddress.ofLiteral(line.group(2)), server.getAddress());
  }

  private static boolean covers(InetAddress bound, InetAddress address) throws IOException {
    if (!bound.isAnyLocalAddress()) {
      return bound.equals(address);
    }
    return (bound instanceof Inet6Address || address instanceof Inet4Address) && isOfThisMachine(address);
  }

  private static boolean isOfThisMachine(InetAddress address) throws IOException {
    return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
  }
}
