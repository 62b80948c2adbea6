package io.flotilla.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.backup.Origin;
import io.flotilla.backup.save.ClusterParts;
import io.flotilla.backup.save.NodeBackups;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.access.S3KeyClient;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.cluster.access.Users;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.admin.Samples;
import io.flotilla.cluster.backup.BackupNotesClient;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.history.History;
import io.flotilla.cluster.links.LinkSurvey;
import io.flotilla.cluster.metering.QuotaClient;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.recovery.RecoveryReply;
import io.flotilla.cluster.register.RegisterPart;
import io.flotilla.cluster.throttle.Throttles;
import io.flotilla.cluster.upgrade.Upgrades;
import io.flotilla.codec.Level;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.http.access.AccessRoutes;
import io.flotilla.http.access.Credentials;
import io.flotilla.http.access.Logins;
import io.flotilla.http.backup.BackupRoutes;
import io.flotilla.http.backup.PartRoutes;
import io.flotilla.http.backup.RestoreRoutes;
import io.flotilla.http.cluster.ClusterRoutes;
import io.flotilla.http.cluster.ConsoleRoutes;
import io.flotilla.http.cluster.HistoryRoutes;
import io.flotilla.http.cluster.LinkRoutes;
import io.flotilla.http.cluster.LogLevelRoutes;
import io.flotilla.http.cluster.OperationsRoutes;
import io.flotilla.http.cluster.PlacementRoutes;
import io.flotilla.http.cluster.QuotaRoutes;
import io.flotilla.http.cluster.RecoveryRoutes;
import io.flotilla.http.cluster.SpaceRoutes;
import io.flotilla.http.cluster.StopRoutes;
import io.flotilla.http.cluster.TopRoutes;
import io.flotilla.http.cluster.UpgradeRoutes;
import io.flotilla.http.etcd.EtcdImportRoutes;
import io.flotilla.http.etcd.EtcdRoutes;
import io.flotilla.http.files.BucketRoutes;
import io.flotilla.http.files.ContentRoutes;
import io.flotilla.http.files.FileStatusRoutes;
import io.flotilla.http.files.PieceRoutes;
import io.flotilla.http.files.UploadRoutes;
import io.flotilla.http.files.VersionRoutes;
import io.flotilla.http.jobs.JobRoutes;
import io.flotilla.http.openapi.OpenApiRoutes;
import io.flotilla.http.register.RegisterRoutes;
import io.flotilla.http.server.HttpServer;
import io.flotilla.http.store.CacheRoutes;
import io.flotilla.http.store.StoreRoutes;
import io.flotilla.http.store.TableRoutes;
import io.flotilla.http.zookeeper.BrowseRoutes;
import io.flotilla.http.zookeeper.ExportRoutes;
import io.flotilla.http.zookeeper.ImportRoutes;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.backup.Restores;
import io.flotilla.kv.cache.NearCaches;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.kv.table.Tables;
import io.flotilla.metrics.GaugeRefresh;
import io.flotilla.metrics.LoadMeter;
import io.flotilla.metrics.ProcessMetrics;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Memory;
import io.flotilla.os.ProcessLimits;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.settings.SettingsReader;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.RequestListener;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.transfer.ZnodeLimits;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;

/** The REST API on a free port, with a fake store, a fake cluster and fake jobs. */
final class TestServer implements AutoCloseable {
  private static final EventLoops LOOPS = new EventLoops("test-loop", 1);
  static final String LOCAL_TOKEN = "flotilla_local_test";

  private static final String TEST_CONFIG = """
      pekko { loglevel = WARNING, log-dead-letters = off }
      flotilla.kv.max-value-size = 1 MiB
      flotilla.http.port = 0
      """;

  /** No group has a leader. */
  private static final GroupClient NO_GROUPS = _ -> CompletableFuture.completedFuture(new GroupReply.NotApplied(GroupReply.Reason.NO_LEADER));
  private static final PlannerClient NO_PLANNER = () -> CompletableFuture.completedFuture(Optional.empty());

  final FakeStore store = new FakeStore();
  /** No client counts as stalled until a test moves this clock. */
  final AtomicLong budgetNanos = new AtomicLong();
  final FakeCluster cluster = new FakeCluster();
  final FakeJobs jobs = new FakeJobs();
  final FakeRegisters registers = new FakeRegisters();
  final LocalTree tree = new LocalTree();
  /** Has the tables. */
  final LocalGroup group = new LocalGroup();
  final KvClient groupClient;
  volatile RequestListener requests = RequestListener.NONE;
  final List<Route> routes;
  final Watchers watchers;
  final HttpServer.Binding binding;
  private final boolean controlsAccess;
  private final ActorTestKit testKit;
  private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Starts a server whose test settings are overridden by the given ones. */
  TestServer(String config) {
    Config root = ConfigFactory.parseString(config)
        .withFallback(ConfigFactory.parseString(TEST_CONFIG)).withFallback(ConfigFactory.load());
    testKit = ActorTestKit.create("http", root);
    groupClient = KvClients.inNode(group, new ClusterDirectory(ClusterView.EMPTY), KvSettings.from(root),
        new ClientTime(testKit.system(), RaftClock.system()), new Random());
    HttpServer.Setup setup = setup(testKit.system(), store, cluster, jobs, tree, Tables.of(groupClient), registers,
        budgetNanos::get, request -> requests.onServed(request));
    routes = setup.routes();
    watchers = setup.http().watchers();
    controlsAccess = setup.http().settings().controlsAccess();
    binding = HttpServer.start(testKit.system(), LOOPS, setup).toCompletableFuture().join();
  }

  static HttpServer.Binding start(ActorSystem<?> system, KvClient store, FakeCluster cluster, FakeJobs jobs) {
    return HttpServer.start(system, LOOPS, setup(system, store, cluster, jobs, new LocalTree(), Tables.of(store), new FakeRegisters(),
        System::nanoTime, RequestListener.NONE)).toCompletableFuture().join();
  }

  private static HttpServer.Setup setup(ActorSystem<?> system, KvClient store, FakeCluster cluster, FakeJobs jobs,
      LocalTree tree, Tables tables, FakeRegisters registers, LongSupplier budgetClock, RequestListener requests) {
    Config config = system.settings().config();
    HttpSettings settings = HttpSettings.from(config, ProcessLimits.ofProcess(), new ConnectionPool(new Memory(256 << 20, 256 << 20)));
    GroupClient meta = new LocalMeta();
    AccessClient access = new AccessClient(meta);
    Users users = new Users(settings.access().mode(), Secrets.hash(LOCAL_TOKEN), access::copy, InstantSource.system());
    HttpContext http = HttpContext.of(system, settings, new LoadMeter(Set.of(Path.of("."))), budgetClock,
        new Throttles(config, RaftClock.system(), new ClientTime(system, RaftClock.system())::after).of(ClientPort.REST), cluster.quotas, users);
    PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    ProcessMetrics.bindTo(metrics, BuildInfo.version());
    RaftClock clock = RaftClock.system();
    ClusterDirectory directory = new ClusterDirectory(ClusterView.EMPTY);
    NodeActors actors = NodeActors.remote(system, "none");
    NodeQuestions questions = new NodeQuestions(system, Contact.unknown("self"), directory, actors, () -> 1);
    CoordinationClient client = new CoordinationClient(store, NO_GROUPS, directory, new ClientTime(system, clock),
        new Random(), (hub, name) -> system.systemActorOf(hub, name, Props.empty()));
    Logins logins = new Logins(settings);
    Supplier<List<String>> whyNotReady =
        () -> settings.controlsAccess() && access.copy().isEmpty() ? List.of(AccessService.NO_NAMES) : List.of();
    ClusterParts parts = new ClusterParts(() -> List.of(new RegisterPart(registers, (_, _) -> registers.list())),
        Set::of);
    BackupNotesClient notes = new BackupNotesClient(NO_GROUPS);
    List<Route> routes = Stream.of(
        StoreRoutes.of(client, new ShardAdmin(NO_GROUPS, NO_PLANNER, clock), directory, http, metrics),
        new TableRoutes(tables, client, http).routes(),
        new RegisterRoutes(registers, http).routes(),
        new CacheRoutes(new NearCaches(store, NO_GROUPS, directory), http, metrics).routes(),
        new BackupRoutes(new NodeBackups(new NodeBackups.Platform(NO_GROUPS, new ClientTime(system, clock),
            InstantSource.system(), Random::new, "test", () -> Origin.UNKNOWN, Runnable::run), parts, ZnodeLimits.from(config))).routes(),
        new PartRoutes(parts, notes, cluster.admission, () -> cluster.identity, http.bodies()).routes(),
        new PieceRoutes(Optional.empty(), http).routes(),
        new RestoreRoutes(new Restores(NO_GROUPS, NO_PLANNER, new ClientTime(system, clock), settings.maxValueBytes()),
            access, http, Runnable::run).routes(),
        new ImportRoutes(new TreeClient(NO_GROUPS, new ClientTime(system, clock)), directory, ImportRoutes.Rules.from(config),
            () -> Level.HIGHEST, http.bodies(), Runnable::run).routes(),
        new ExportRoutes(new TreeClient(NO_GROUPS, new ClientTime(system, clock)), directory, ZnodeLimits.from(config),
            http.bodies(), Runnable::run).routes(),
        new JobRoutes(jobs, SettingsReader.of(config).absolutePaths("flotilla.mapreduce.folders"), http.bodies(), () -> jobs.level).routes(),
        new BrowseRoutes(new TreeClient(tree, new ClientTime(system, clock)), tree.directory, tree::ports, tree::clients).routes(),
        new EtcdRoutes(NO_GROUPS, directory).routes(),
        new EtcdImportRoutes(NO_GROUPS, directory, EtcdSettings.maxRequestBytes(config), http.bodies(), Runnable::run)
        .routes(),
        new FileStatusRoutes(Optional.empty()).routes(),
        new BucketRoutes(Optional.empty()).routes(),
        new ContentRoutes(Optional.empty()).routes(),
        new VersionRoutes(Optional.empty()).routes(),
        new UploadRoutes(Optional.empty(), http).routes(),
        TopRoutes.routes(TopRoutesTest::echo),
        LinkRoutes.routes(() -> CompletableFuture.completedFuture(
            new LinkSurvey(List.of(new LinkSurvey.Pair("n1", "n2", LinkSurvey.LINK))))),
        HistoryRoutes.routes(_ -> CompletableFuture.completedFuture(new History(List.of(), List.of(), true))),
        new AccessRoutes(access, new S3KeyClient(meta, access), settings, http.bodies()).routes(),
        logins.routes(),
        new QuotaRoutes(new QuotaClient(new LocalMeta()), cluster.quotas, FakeCluster::obstacleTo, http.bodies()).routes(),
        new SpaceRoutes("n1", () -> new AdminReply.Done().now()).routes(),
        new StopRoutes("n1", () -> CompletableFuture.completedFuture(Optional.of(List.of()))).routes(),
        new LogLevelRoutes("n1", Optional.of(new FakeLogLevels()), http.bodies()).routes(),
        new ClusterRoutes(cluster, () -> cluster.identity, http.bodies()).routes(),
        new PlacementRoutes(new PlacementAdmin(NO_GROUPS, NO_PLANNER, Optional.empty(), new ClientTime(system, clock)), cluster,
            new Samples(questions), http.bodies()).routes(),
        FakeChecks.routes(),
        new UpgradeRoutes(new Upgrades(questions, NO_GROUPS, Level.HIGHEST)).routes(),
        new RecoveryRoutes(_ -> new RecoveryReply.Finished(List.of("meta"), List.of("g1")).now(), http.bodies()).routes(),
        new OperationsRoutes(cluster, Optional::empty, whyNotReady, cluster.admission, metrics, GaugeRefresh.NONE).routes(),
        OpenApiRoutes.routes(),
        ConsoleRoutes.routes()).flatMap(List::stream).toList();
    return new HttpServer.Setup(http, routes, new Credentials(users, logins),
        () -> cluster.identity, cluster.admission, metrics, requests);
  }

  int port() {
    return binding.address().getPort();
  }

  void reset() {
    store.reset();
    cluster.reset();
    jobs.reset();
  }

  /** Like {@link #sendAsIs}. Without access control, a request without a token gets the local one, as from the command line. */
  HttpResponse<String> send(String method, String path, String body, String... headers) {
    boolean addsToken = !controlsAccess && !List.of(headers).contains("Authorization");
    Stream<String> token = addsToken ? Stream.of("Authorization", "Bearer " + LOCAL_TOKEN) : Stream.empty();
    return sendAsIs(method, path, body, Stream.concat(Stream.of(headers), token).toArray(String[]::new));
  }

  /** Sends a request, and compares it and its answer with the description. {@code headers} has names and values. */
  HttpResponse<String> sendAsIs(String method, String path, String body, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d%s".formatted(port(), path)))
        .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    for (int i = 0; i < headers.length; i += 2) {
      request.header(headers[i], headers[i + 1]);
    }
    try {
      return ApiContract.checked(client.send(request.build(), BodyHandlers.ofString()), body);
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(method + ' ' + path, e);
    }
  }

  HttpResponse<String> get(String path) {
    return send("GET", path, "");
  }

  RawConnection connect() {
    return new RawConnection(port());
  }

  /** Waits until the condition holds. */
  void awaitAssert(Runnable assertion) {
    testKit.createTestProbe().awaitAssert(() -> {
      assertion.run();
      return Done.getInstance();
    });
  }

  @Override
  public void close() {
    client.close();
    testKit.shutdownTestKit();
  }
}
