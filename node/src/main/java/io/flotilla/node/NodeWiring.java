package io.flotilla.node;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.Samples;
import io.flotilla.cluster.admin.StopPermit;
import io.flotilla.cluster.check.CheckService;
import io.flotilla.cluster.check.ConsistencyChecks;
import io.flotilla.cluster.check.LastChecksClient;
import io.flotilla.cluster.check.RecentChecks;
import io.flotilla.cluster.history.Chronicler;
import io.flotilla.cluster.history.History;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.host.HostCommand;
import io.flotilla.cluster.links.LinkProtocol;
import io.flotilla.cluster.links.LinkSurvey;
import io.flotilla.cluster.metering.QuotaService;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.NodeCore;
import io.flotilla.cluster.node.SpaceReclaimer;
import io.flotilla.cluster.top.TopSurvey;
import io.flotilla.http.BuildInfo;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Route;
import io.flotilla.http.access.Credentials;
import io.flotilla.http.cluster.CheckRoutes;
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
import io.flotilla.http.openapi.OpenApiRoutes;
import io.flotilla.http.server.HttpServer;
import io.flotilla.metrics.AdmissionMetrics;
import io.flotilla.metrics.CheckGauges;
import io.flotilla.metrics.GaugeRefresh;
import io.flotilla.metrics.HealthMetrics;
import io.flotilla.metrics.LinkGauge;
import io.flotilla.metrics.LoadMeter;
import io.flotilla.metrics.PlacementGauges;
import io.flotilla.metrics.ProcessMetrics;
import io.flotilla.metrics.QuotaGauges;
import io.flotilla.metrics.ReachabilityGauge;
import io.flotilla.metrics.SlowRequestMetrics;
import io.flotilla.metrics.WriteMetrics;
import io.flotilla.node.link.LinkSettings;
import io.flotilla.node.link.NodeLinks;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.persistence.rocksdb.RecordSpace;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.port.loop.LoopWatch;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.RequestMonitor;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.slf4j.LoggerFactory;

/** Puts a real node together: its {@link NodeCore}, its services, and what only a process has, such as the REST API and metrics. */
final class NodeWiring {
  private final ActorSystem<?> system;
  private final NodeCore core;
  private final HttpContext http;
  private final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final List<ServiceFrontend.Started> services = new ArrayList<>();
  private final Credentials credentials;
  private final NodeCore.Running running;
  private final OperationsRoutes operations;
  private final List<Route> routes;

  /** Starts everything except the REST API. */
  NodeWiring(ActorContext<?> guardian, NodeSettings settings, FolderLevel folder, ActorRef<HostCommand> host) {
    system = guardian.getSystem();
    // After a signal, the JVM ends as soon as the actor system has stopped.
    system.classicSystem().registerOnTermination((Runnable) ProcessLog::flush);
    ProcessLog.bindTo(metrics);
    showPool("heap", () -> settings.pool().free().heapBytes());
    showPool("direct", () -> settings.pool().free().directBytes());
    Optional<NodeLinks> links = settings.links().map(on -> openLinks(settings.self(), on));
    core = new NodeCore(new ProcessPlatform(guardian, settings.folder(), folder, host, settings.raft(), links), settings.core());
    // Before the services start, so that the earlier ones are stopped if a later one cannot start.
    onStop(CoordinatedShutdown.PhaseServiceStop(), "stop-services", core::stop);
    NodeContext node = core.context();
    watchDelays(node);
    links.ifPresent(on -> announce(on, node));
    AccessFrontend access = new AccessFrontend(node, settings.http(), settings.folder());
    http = HttpContext.of(system, settings.http(), new LoadMeter(RecordSpace.disks(RocksPersistence.get(system))), System::nanoTime,
        node.throttles().of(ClientPort.REST), node.quotas(), access.users());

    add(BackupFrontend.start(core, settings.awaitsRestore(), http, metrics));
    credentials = access.credentials();
    add(access.start(http));
    settings.services().forEach(frontend -> add(frontend.start(node, http, metrics)));
    reportHealth(node);
    add(new ServiceFrontend.Started(List.of(new CheckService(node, settings.config(), BuildInfo.version())), checkRoutes(node),
        new CheckGauges(metrics, new RecentChecks(node))));
    startQuotas(node);
    TopSurvey.serve(node);
    Chronicler.start(core, BuildInfo.version());
    running = core.start(new PlacementGauges(metrics, core.reachability(), core.chunkMeter().orElseThrow())::show);

    node.reclaimer().orElseThrow().start();
    GaugeRefresh gauges = groupIds -> Asks.gather(services.stream().map(service -> service.gauges().refresh(groupIds).thenApply(_ -> true)));
    operations = new OperationsRoutes(running.admin(), node.health()::whyNotAlive, core::whyNotReady, node.admission(),
        metrics, gauges);
    routes = allRoutes(startSamples(node));
    node.directory().follow(new ReachabilityGauge(metrics, core.reachability())::show);
    SlowRequestMetrics.bindTo(metrics, node.requests());
    AdmissionMetrics.bindTo(metrics, node.throttles());
    WriteMetrics.bindTo(metrics, core.routerRun());
    ProcessMetrics.bindTo(metrics, BuildInfo.version());
    ProcessMetrics.recordPauses(metrics, system.getWhenTerminated());
    Certificates.watch(system, settings, metrics);
    onStop(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "hand-over-leaderships", () -> {
      node.stopNotice().begin();
      return Handover.run(node, running.admin());
    });
    links.ifPresent(on -> onStop(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "close-links", on::close));
  }

  private void watchDelays(NodeContext node) {
    Timer lag = Timer.builder("flotilla.loop.lag")
        .description("Samples of the time for which an actor has waited for its event loop").register(metrics);
    RequestMonitor requests = node.requests();
    LoopWatch.start(system, nanos -> {
      lag.record(nanos, TimeUnit.NANOSECONDS);
      requests.onLoopLag(nanos);
      requests.onDiskDelay(node.watchdog().diskWaitNanos()); // A hung disk reports no sync.
    });
    RocksPersistence.get(system).reportSyncsTo(requests::onDiskDelay);
  }

  private void showPool(String memory, Supplier<Number> freeBytes) {
    Gauge.builder("flotilla.connection.pool.free.bytes", freeBytes).tag("memory", memory)
        .description("memory that is left for the connections, watchers and watches of all ports").register(metrics);
  }

  private void reportHealth(NodeContext node) {
    HealthMetrics health = new HealthMetrics(metrics, node.health());
    core.onRoleChange((_, change) -> health.onRoleChange(change.reason()));
    SlowSyncs slow = new SlowSyncs();
    RocksPersistence.get(system).reportSyncsTo(nanos -> {
      health.onSynced(nanos);
      // No warning, because a busy machine also has such syncs. The watchdog warns of a stall.
      slow.onSynced(nanos, System.nanoTime())
          .ifPresent(line -> LoggerFactory.getLogger(SlowSyncs.class).info("{}: {}", node.self().id(), line));
    });
  }

  private static List<Route> checkRoutes(NodeContext node) {
    ConsistencyChecks checks = new ConsistencyChecks(node);
    return new CheckRoutes(checks::begin, checks::progress, new LastChecksClient(node.groups())::read).routes();
  }

  private void startQuotas(NodeContext node) {
    QuotaService quotas = new QuotaService(node, QuotaService.STEP_BYTES);
    add(new ServiceFrontend.Started(List.of(quotas), new QuotaRoutes(quotas.client(), http.quotas(), quotas::obstacleTo, http.bodies()).routes(),
        new QuotaGauges(metrics, http.quotas())));
  }

  private NodeLinks openLinks(Contact self, LinkSettings settings) {
    try {
      return new NodeLinks(system, self.address(), settings);
    } catch (IOException unusable) {
      throw new IllegalStateException(ListeningPorts.refusal("links", settings.bindHost(), settings.bindPort(), unusable.getMessage()));
    }
  }

  private void announce(NodeLinks links, NodeContext node) {
    node.spawn(links.answering(), LinkProtocol.NAME);
    node.directory().follow(new LinkGauge(metrics, links::probe)::show);
  }

  private void add(ServiceFrontend.Started started) {
    started.services().forEach(core::add);
    services.add(started);
  }

  private Samples startSamples(NodeContext node) {
    node.spawnBlocking(Samples.keep(node.self().id(), http.load()::sample), Samples.NAME);
    Samples all = new Samples(node.questions());
    all.startCopying(node.self().id());
    return all;
  }

  private void onStop(String phase, String name, Supplier<CompletionStage<?>> task) {
    CoordinatedShutdown.get(system).addTask(phase, name, () -> task.get().thenApply(_ -> Done.getInstance()));
  }

  ActorRef<GroupManager.Command> manager() {
    return running.manager();
  }

  CompletionStage<ClusterAdmin.Readiness> readiness() {
    return running.admin().readiness().thenApply(replicas -> replicas.withServices(core.whyNotReady()));
  }

  CompletionStage<List<Meter>> meters() {
    return operations.refreshGauges().thenApply(_ -> metrics.getMeters());
  }

  /** Throws an {@link IllegalArgumentException} if two routes overlap. */
  CompletionStage<HttpServer.Binding> serveHttp() {
    return HttpServer.start(system, EventLoops.of(system), new HttpServer.Setup(http, routes, credentials, core::identity,
        core.context().admission(), metrics, core.context().requests()));
  }

  List<Route> routes() {
    return routes;
  }

  private List<Route> allRoutes(Samples samples) {
    SpaceReclaimer reclaimer = core.context().reclaimer().orElseThrow();
    StopPermit permit = new StopPermit(core.context().self().id(), running.admin(), core.context().stopNotice());
    Stream<List<Route>> own = Stream.of(
        new ClusterRoutes(running.admin(), core::identity, http.bodies()).routes(),
        new PlacementRoutes(running.placement(), running.admin(), samples, http.bodies()).routes(),
        TopRoutes.routes((ranking, limit) -> TopSurvey.gather(core.context(), ranking, limit)),
        LinkRoutes.routes(() -> LinkSurvey.gather(system, core.context().directory().latest(), core.reachability())),
        HistoryRoutes.routes(known -> History.gather(core.context(), known)),
        new SpaceRoutes(core.context().self().id(), () -> reclaimer.reclaim(_ -> true)).routes(),
        new StopRoutes(permit.self(), permit::request).routes(),
        new LogLevelRoutes(core.context().self().id(), ProcessLog.levels(system), http.bodies()).routes(),
        new UpgradeRoutes(running.upgrades()).routes(),
        new RecoveryRoutes(running.recovery()::recover, http.bodies()).routes(),
        operations.routes(),
        OpenApiRoutes.routes(),
        ConsoleRoutes.routes());
    return Stream.concat(services.stream().map(ServiceFrontend.Started::routes), own).flatMap(List::stream).toList();
  }

  /** When the node stops, it first answers the requests in progress. */
  void stopWithSystem(HttpServer.Binding binding) {
    onStop(CoordinatedShutdown.PhaseServiceRequestsDone(), "drain-http", binding::stop);
  }
}
