import io.flotilla.signer.ClientKey;
import io.flotilla.signer.RequestSigner;
import java.io.ByteArrayInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Fills each TLS port of a node alone, and then all together. Each connection is served twice, and then stalls.
 * Arguments: the first of the four ports, the node's process id, its certificate, and a file with an S3 key.
 */
final class FullPorts {
  private static final int WANTED_CONNECTIONS = 500;
  /** If all ports are full, one client in so many stalls with large messages. */
  private static final int LARGE_PART = 4;
  private static final Duration STALL = Duration.ofSeconds(6);
  private static final Duration READY_LIMIT = Duration.ofSeconds(15);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String FREE_POOL = "flotilla_connection_pool_free_bytes{memory=\"heap\"}";

  private enum Port { REST, S3, ETCD, ZOOKEEPER }

  private final int firstPort;
  private final String pid;
  private final SSLContext tls = SSLContext.getInstance("TLS");
  private final RequestSigner signer;
  /** Those below TLS, which can be closed during a blocked write. */
  private final List<Socket> sockets = new ArrayList<>();

  private FullPorts(String[] args) throws Exception {
    firstPort = Integer.parseInt(args[0]);
    pid = args[1];
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("node",
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(Files.readAllBytes(Path.of(args[2])))));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    tls.init(null, trust.getTrustManagers(), null);
    Properties key = new Properties();
    key.load(new StringReader(Files.readString(Path.of(args[3]))));
    signer = new RequestSigner(
        new ClientKey(key.getProperty("aws_access_key_id"), key.getProperty("aws_secret_access_key")), "us-east-1");
  }

  static void main(String[] args) throws Exception {
    System.exit(new FullPorts(args).run() ? 0 : 1);
  }

  private boolean run() throws Exception {
    for (Port port : Port.values()) {
      prepare(port);
    }
    System.out.println("| connections served at once | live heap and direct memory while they stall | after they have closed |");
    System.out.println("| --- | ---: | ---: |");
    closeAll();
    boolean servesEnough = true;
    for (Port port : Port.values()) {
      servesEnough &= fillAndStall(List.of(port)) >= WANTED_CONNECTIONS;
    }
    fillAndStall(List.of(Port.values()));
    for (Port port : Port.values()) {
      clientOf(port).ask();
    }
    return servesEnough;
  }

  /** A new node creates the groups of its services after it has become ready. */
  private void prepare(Port port) throws Exception {
    Instant deadline = Instant.now().plus(READY_LIMIT);
    while (true) {
      try {
        clientOf(port).prepare();
        return;
      } catch (IOException failure) {
        if (Instant.now().isAfter(deadline)) {
          throw failure;
        }
        Thread.sleep(500);
      }
    }
  }

  private int fillAndStall(List<Port> ports) throws Exception {
    long freeBytes = metric(FREE_POOL);
    Map<Port, List<StallingClient>> clients = new EnumMap<>(Port.class);
    ports.forEach(port -> clients.put(port, new ArrayList<>()));
    for (List<Port> withRoom = new ArrayList<>(ports); !withRoom.isEmpty(); ) {
      withRoom.removeIf(port -> !tryAdd(port, clients.get(port)));
    }
    List<StallingClient> all = clients.values().stream().flatMap(List::stream).toList();
    for (StallingClient client : all) {
      client.ask();
    }
    for (Port idle : Port.values()) {
      if (!ports.contains(idle)) {
        clientOf(idle).ask();
      }
    }
    for (int number = 0; number < all.size(); number++) {
      stall(all.get(number), ports.size() > 1 && number % LARGE_PART == 0);
    }
    Thread.sleep(STALL);
    String whileStalled = memory();
    closeAll();
    awaitFreePool(freeBytes);
    List<String> counts = ports.stream().map(port -> port + " " + clients.get(port).size()).toList();
    System.out.printf("| %s | %s | %s |%n", String.join(", ", counts), whileStalled, memory());
    return all.size();
  }

  private boolean tryAdd(Port port, List<StallingClient> clients) {
    try {
      StallingClient client = clientOf(port);
      client.ask();
      return clients.add(client);
    } catch (IOException _) {
      return false;
    }
  }

  private static void stall(StallingClient client, boolean isLarge) {
    Thread.startVirtualThread(() -> {
      try {
        if (isLarge) {
          client.stallWithLarge();
        } else {
          client.stall();
        }
      } catch (IOException _) {
        // The node closes stalled connections if it needs their memory.
      }
    });
  }

  private StallingClient clientOf(Port port) throws IOException {
    Socket socket = connect(port);
    return switch (port) {
      case REST -> new StallingClient.Rest(socket, new BareHttp(socket));
      case S3 -> new StallingClient.S3(socket, new BareHttp(socket), signer);
      case ETCD -> new StallingClient.Etcd(new BareGrpc(socket));
      case ZOOKEEPER -> new StallingClient.ZooKeeper(socket).openSession();
    };
  }

  private Socket connect(Port port) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(4096);
    socket.setTcpNoDelay(true);
    socket.setSoLinger(true, 0);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), firstPort + port.ordinal()));
    return tls.getSocketFactory().createSocket(socket, "localhost", socket.getPort(), true);
  }

  private void closeAll() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    sockets.clear();
  }

  private void awaitFreePool(long bytes) throws Exception {
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (metric(FREE_POOL) < bytes) {
      if (Instant.now().isAfter(deadline)) {
        throw new IOException("the closed connections have not returned their memory to the pool");
      }
      Thread.sleep(500);
    }
  }

  /** The histogram follows a full collection. Its last line ends with the total. */
  private long liveBytes() throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    try (BufferedReader histogram = new ProcessBuilder(jcmd, pid, "GC.class_histogram").start().inputReader()) {
      String total = histogram.lines().filter(line -> line.startsWith("Total")).findAny()
          .orElseThrow(() -> new IOException("jcmd gives no histogram of process " + pid));
      return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
    }
  }

  private String memory() throws IOException {
    return "%d and %d MiB".formatted(liveBytes() >> 20,
        metric("jvm_buffer_memory_used_bytes{id=\"direct\"}") >> 20);
  }

  /** This is a probe, so a full port must answer it too. */
  private long metric(String series) throws IOException {
    try (Socket socket = connect(Port.REST)) {
      return new BareHttp(socket).send("GET", "/metrics", Map.of(), "").response().lines().filter(line -> line.startsWith(series))
          .mapToLong(line -> (long) Double.parseDouble(line.substring(series.length()))).findAny().orElseThrow();
    }
  }
}
