package io.flotilla.embedded;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.register.ProposerClient;
import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.embedded.MachineException.Outcome;
import io.flotilla.http.HttpContext;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.call.Callbacks;
import io.flotilla.kv.call.OpenCalls;
import io.flotilla.kv.client.GuardedClient;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.coordination.ApplicationThreads;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.node.ServiceFrontend;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.machine.StateMachine;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Props;

/** What an embedded node has in addition to a process: the application's machines, and its clients. Thread-safe. */
final class ApplicationFrontend implements ServiceFrontend {
  /** Sessions may take this part of the memory for state. Otherwise they could fill the node for an hour. */
  private static final int STATE_BYTES_PER_SESSION_BYTE = 4;

  private record Running(NodeContext node, MachineService machines, CoordinationClient client) {}

  private final Map<String, Supplier<? extends StateMachine>> machines = new HashMap<>();
  private final Map<String, Integer> versions;
  private final Set<String> retired;
  private final ContextLoader loader;
  private final MachineFailures failures = new MachineFailures();
  private final OpenCalls calls = new OpenCalls();
  private final Executor callbacks;
  private final OpenCalls storeCalls;
  private final CompletableFuture<Running> running = new CompletableFuture<>();

  ApplicationFrontend(Map<String, Supplier<? extends StateMachine>> factories, Map<String, Integer> versions,
      Set<String> retired, ContextLoader loader) {
    this.versions = Map.copyOf(versions);
    this.retired = Set.copyOf(retired);
    this.loader = loader;
    this.callbacks = loader.on(new Callbacks());
    this.storeCalls = new OpenCalls(callbacks);
    factories.forEach((name, factory) -> machines.put(name, () -> new ApplicationMachine(name, factory, loader, failures)));
  }

  /** The application gets a client of its own, so that closing it does not affect the REST API. */
  @Override
  public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
    KvSettings settings = KvSettings.from(node.system().settings().config());
    GroupClient groups = node.groupsForClients();
    KvClient store = new Store(KvClients.inNode(groups, node.directory(), settings, node.time(), node.newRandom()),
        () -> new AdmittedRegisters(node.admission(),
            ProposerClient.start(node.time(), node.directory(), node.actors(), node.groups(), settings.requestTimeout())));
    ApplicationThreads threads = new ApplicationThreads(callbacks, loader.on(Thread::startVirtualThread));
    CoordinationClient client = threads.newClient(store, groups, node.directory(), node.time(), node.newRandom(),
        (hub, name) -> node.system().systemActorOf(hub, name, Props.empty()));
    long maxStateBytes = RaftGroupSettings.from(node.system().settings().config()).maxStateBytes();
    MachineService service = new MachineService(node, machines, versions, retired, maxStateBytes / STATE_BYTES_PER_SESSION_BYTE);
    running.complete(new Running(node, service, client));
    return new Started(List.of(service, failures), List.of());
  }

  CoordinationClient client() {
    return running.join().client();
  }

  MachineGroup group(String name) {
    return new MachineGroup(running.join().machines(), name, MachineService.FIRST_VERSION, calls, virtualThreads(),
        reason -> failures.explain(name, reason), MachineGroup.DEFAULT_TIMEOUT);
  }

  /** For results whose callbacks may block. */
  Executor virtualThreads() {
    return loader.on(Thread::startVirtualThread);
  }

  MachineFailures failures() {
    return failures;
  }

  /** See {@link FlotillaNode#deleteGroup}. */
  boolean deleteGroup(String name) {
    AdminReply reply = calls.<AdminReply>make(() -> running.join().machines().deleteGroup(name),
        () -> CompletableFuture.completedFuture(new AdminReply.Unavailable("the node has stopped")),
        new AdminReply.OutcomeUnknown("the node has stopped; the group may have been removed")).join();
    return switch (reply) {
      case AdminReply.Done _ -> true;
      case AdminReply.NotFound _ -> false;
      case AdminReply.Conflict(var detail) -> throw new MachineException(Outcome.NOT_APPLIED, detail);
      case AdminReply.Invalid(var detail) -> throw new MachineException(Outcome.NOT_APPLIED, detail);
      case AdminReply.Unavailable(var detail) -> throw new MachineException(Outcome.NOT_APPLIED, detail);
      case AdminReply.InProgress(var detail, _) -> throw new MachineException(Outcome.UNKNOWN, detail);
      case AdminReply.OutcomeUnknown(var detail) -> throw new MachineException(Outcome.UNKNOWN, detail);
    };
  }

  /** Whether the node knows no other node, neither from its configuration nor from its data. */
  boolean isAlone() {
    NodeContext node = running.join().node();
    return node.directory().latest().addresses().keySet().stream().allMatch(node.self().id()::equals);
  }

  /** Ends the application's watches, and reports its leases as lost. They need a running node for that. */
  void closeClient() {
    if (running.isDone()) {
      client().close();
    }
  }

  /** Ends the calls that the stopped node has not answered. */
  void endCalls() {
    calls.close();
    storeCalls.close();
  }

  private final class Store extends GuardedClient {
    Store(KvClient routed, Supplier<RegisterClient> startProposer) {
      super(routed, startProposer, callbacks);
    }

    @Override
    protected <T> CompletionStage<T> guard(Supplier<CompletionStage<T>> request, T cutOff) {
      return storeCalls.make(request, () -> CompletableFuture.failedFuture(new IllegalStateException("the node has stopped")), cutOff);
    }
  }
}
