package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.S3KeyClient;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.files.FileService;
import io.flotilla.files.FilesOff;
import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.node.FileSettings;
import io.flotilla.files.platform.FilePlatform;
import io.flotilla.files.process.ChunkEraser;
import io.flotilla.files.process.ChunkFolder;
import io.flotilla.files.process.ProcessThreads;
import io.flotilla.files.process.SocketNetwork;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Route;
import io.flotilla.http.access.S3Access;
import io.flotilla.http.files.BucketRoutes;
import io.flotilla.http.files.ContentRoutes;
import io.flotilla.http.files.FileStatusRoutes;
import io.flotilla.http.files.PieceRoutes;
import io.flotilla.http.files.UploadRoutes;
import io.flotilla.http.files.VersionRoutes;
import io.flotilla.metrics.FileGauges;
import io.flotilla.metrics.S3Metrics;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Memory;
import io.flotilla.os.ProcessLimits;
import io.flotilla.persistence.rocksdb.PersistenceSettings;
import io.flotilla.s3.S3Events;
import io.flotilla.s3.S3Port;
import io.flotilla.s3.S3Settings;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import io.flotilla.zookeeper.ZooKeeperSettings;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The file store on a real node: its folder, the chunk port beside that of remoting, and the S3 port beside that of HTTP. */
final class FileFrontend implements ServiceFrontend {
  static final String FOLDER = "files";
  private static final String CHUNKS = FileSettings.BLOCK + ".chunks";
  /** On average. At most half of the connections belong to chains, which hold 320 KiB. The others hold 64 KiB. */
  private static final Memory CHUNK_CONNECTION = Memory.ofKibibytes(192, 0);
  private static final int MIN_CHUNK_CONNECTIONS = 16;
  private static final int CHUNKS_FRACTION = 4;

  private final FileSettings settings;
  /** Empty if the files are off. */
  private final Optional<S3Settings> s3;
  private final Port chunkPort;
  private final Optional<TlsSettings> chunkTls;
  private final int maxChunkConnections;
  private final Path folder;
  private Optional<ObjectStore> objects = Optional.empty();

  FileFrontend(Config config, ConnectionPool pool) {
    ProcessLimits limits = ProcessLimits.ofProcess();
    SettingsReader reader = SettingsReader.of(config);
    settings = FileSettings.from(config);
    s3 = FileSettings.isOn(config) ? Optional.of(S3Settings.from(config, limits, pool)) : Optional.empty();
    s3.ifPresent(on -> portOf(on).refuseIfOpen(config, "flotilla.http.host")); // This holds even if HTTP is off.
    chunkPort = new Port("chunks (%s)".formatted(CHUNKS), CHUNKS, RemotingConfig.bindHost(reader),
        reader.integer(CHUNKS + ".port", 0, SettingsReader.MAX_PORT), Optional.of(NodeSettings.REMOTING_TLS));
    chunkTls = TlsSettings.ofRemoting(config);
    maxChunkConnections = s3.isPresent() ? setAsideChunkConnections(config, limits, pool) : 0;
    folder = PersistenceSettings.from(config).directory().resolve(FOLDER);
  }

  /** Clients must not take the room of replication. It has a quarter of the pool, divided by the client ports other than REST. */
  static int setAsideChunkConnections(Config config, ProcessLimits limits, ConnectionPool pool) {
    int ports = 1 + (ZooKeeperSettings.isOn(config) ? 1 : 0) + (EtcdSettings.isOn(config) ? 1 : 0);
    return pool.setAside(CHUNK_CONNECTION, CHUNKS_FRACTION * ports, MIN_CHUNK_CONNECTIONS, limits.files().forChunks());
  }

  private static Port portOf(S3Settings s3) {
    return new Port("S3 clients (%s)".formatted(S3Settings.BLOCK), S3Settings.BLOCK, s3.host(), s3.port(), Optional.of("flotilla.http.tls"));
  }

  @Override
  public List<Port> ports() {
    return s3.map(on -> List.of(portOf(on), chunkPort)).orElse(List.of());
  }

  @Override
  public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
    if (s3.isEmpty()) {
      return new Started(List.of(new FilesOff(node, settings), ChunkEraser.start(node, folder)), routesOf(Optional.empty(), http));
    }
    S3KeyClient keys = new S3KeyClient(node.groups(), new AccessClient(node.groups()));
    keys.follow(node.time());
    S3Access access = new S3Access(keys);
    FileService files = FileService.start(node, node.groups(), openPlatform(node), settings);
    objects = Optional.of(files.objects());
    S3Port port = openS3Port(files, access, new S3Metrics(metrics), node, http);
    return new Started(List.of(files, ChunkEraser.start(node, folder), access, port), routesOf(Optional.of(files), http),
        new FileGauges(metrics, files.admin()));
  }

  /** The store of the latest start, for the services that start after this one. Empty if the files are off. */
  Optional<ObjectStore> objects() {
    return objects;
  }

  /** Without the store, the routes say how to turn it on. */
  private static List<Route> routesOf(Optional<FileService> files, HttpContext http) {
    return Stream.of(
        new FileStatusRoutes(files.map(FileService::admin)).routes(),
        new BucketRoutes(files.map(FileService::objects)).routes(),
        new ContentRoutes(files.map(FileService::objects)).routes(),
        new VersionRoutes(files.map(FileService::objects)).routes(),
        new UploadRoutes(files.map(FileService::objects), http).routes(),
        new PieceRoutes(files.map(FileService::backups), http).routes()).flatMap(List::stream).toList();
  }

  /** The node stops only the services that it has received. Without this stop, the store would live on in an application's JVM. */
  private S3Port openS3Port(FileService files, S3Access keys, S3Events events, NodeContext node, HttpContext http) {
    try {
      return new S3Port(s3.orElseThrow(), http.settings().access().hosts(), files.objects(), keys, new FileHealth(node, files, keys), events,
          node.requests(), node.admission()::isOpen);
    } catch (RuntimeException unusable) {
      Background.watch("The stop of the file store", files.stop());
      throw unusable;
    }
  }

  /** In a copy of a cluster, an announcement may still be that of the original's node, with its valid secret. */
  private static String hostOf(ChunkPort port, ClusterView view) {
    return view.addressOf(port.node()).map(address -> address.substring(0, address.lastIndexOf(':'))).orElse(port.host());
  }

  private FilePlatform openPlatform(NodeContext node) {
    SocketNetwork.Settings network = new SocketNetwork.Settings(node.self().host(), chunkPort.host(), chunkPort.number(),
        chunkTls.map(TlsFiles::new), maxChunkConnections, port -> hostOf(port, node.directory().latest()));
    ChunkFolder disk = openFolder();
    ProcessThreads threads = new ProcessThreads();
    try {
      return new FilePlatform(threads, disk, SocketNetwork.listen(network, threads), InstantSource.system(), Secrets.create());
    } catch (IOException e) {
      throw new UncheckedIOException(ListeningPorts.refusal(chunkPort.purpose(), chunkPort.host(), chunkPort.number(), e.getMessage()), e);
    }
  }

  private ChunkFolder openFolder() {
    try {
      return ChunkFolder.open(folder);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot store files in %s: %s".formatted(folder, e), e);
    }
  }
}
