package io.flotilla.simulation.scenario.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.contents.Parts;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterRequest;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.store.Bounds;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdQuery;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.Outcome;
import io.flotilla.etcd.store.Transaction;
import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.stream.Draft;
import io.flotilla.files.stream.ObjectStream;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.simulation.scenario.restore.FullCluster.Started;
import io.flotilla.simulation.scenario.zookeeper.DirectWrites;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The {@link Shelf} of each service of a cluster. */
record Shelves(FullCluster home) {
  static final Duration LIMIT = Duration.ofSeconds(3);
  static final String BUCKET = "shelf";

  /** In the reverse order of a restore, so that a reader begins with the part that arrives last. */
  List<Shelf> all() {
    return List.of(registers(), machine(), files(), names(), tree(), etcd(), keys());
  }

  Shelf keys() {
    return new Shelf("keys", true,
        (node, name, text) -> expect(client(node).put(name, bytesOf(text)), KvReply.Written.class::isInstance),
        (node, name) -> expect(client(node).execute(new KvRequest.Delete(Key.of(name), KvRequest.Condition.ALWAYS)),
            KvReply.Deleted.class::isInstance),
        (node, name) -> expect(client(node).get(name), reply -> reply instanceof KvReply.Found || reply instanceof KvReply.NotFound)
            .thenApply(reply -> reply instanceof KvReply.Found found ? textOf(found.value()) : Optional.empty()));
  }

  private KvClient client(Started node) {
    return home.cluster.client(node.id());
  }

  /** The text is the prefix that the name may read. */
  Shelf names() {
    return new Shelf("names", true,
        (node, name, text) -> change(node, list -> list.withName(name, new Permissions(List.of(text), List.of(), false, false, false))),
        (node, name) -> change(node, list -> list.withoutName(name)),
        (node, name) -> namesAt(node).thenApply(list -> Optional.ofNullable(list.names().get(name)).map(may -> may.read().getFirst())));
  }

  private CompletionStage<AccessList> namesAt(Started node) {
    return expect(home.cluster.access(node.id()).read(), Optional::isPresent).thenApply(Optional::orElseThrow);
  }

  private CompletionStage<?> change(Started node, UnaryOperator<AccessList> change) {
    AccessClient access = home.cluster.access(node.id());
    return expect(namesAt(node).thenCompose(list -> access.change(list, change)), ClusterAdmin.AdminReply.Done.class::isInstance);
  }

  private Shelf registers() {
    return new Shelf(Parts.REGISTERS, false,
        (node, name, text) -> expect(node.registers().execute(new RegisterRequest.Put(name, bytesOf(text), OptionalLong.empty())),
            RegisterReply.Written.class::isInstance),
        (node, name) -> expect(node.registers().execute(new RegisterRequest.Delete(name, OptionalLong.empty())),
            RegisterReply.Deleted.class::isInstance),
        (node, name) -> expect(node.registers().execute(new RegisterRequest.Get(name)),
            reply -> reply instanceof RegisterReply.Found || reply instanceof RegisterReply.NotFound)
            .thenApply(reply -> reply instanceof RegisterReply.Found found ? textOf(found.value()) : Optional.empty()));
  }

  private Shelf machine() {
    Predicate<MachineClient.Result> isReply = MachineClient.Result.Replied.class::isInstance;
    return new Shelf("machine", true,
        (node, name, text) -> expect(node.machine().propose(bytesOf(name + "=" + text), LIMIT), isReply),
        (node, name) -> expect(node.machine().propose(bytesOf(name), LIMIT), isReply),
        (node, name) -> expect(node.machine().query(bytesOf(name), LIMIT), isReply)
            .thenApply(result -> textOf(((MachineClient.Result.Replied) result).reply()).filter(text -> !text.isEmpty())));
  }

  Shelf tree() {
    return new Shelf(Parts.TREE, true,
        (node, name, text) -> expect(writesAt(node).create("/" + name, bytesOf(text)), isDone -> isDone),
        (node, name) -> expect(writesAt(node).delete("/" + name), isDone -> isDone),
        (node, name) -> expect(treeAt(node).ask(new TreeQuery.GetData("/" + name), LIMIT), TreeOutcome.Replied.class::isInstance)
            .thenApply(outcome -> outcome instanceof TreeOutcome.Replied(TreeReply.Data data) ? textOf(data.bytes()) : Optional.empty()));
  }

  static TreeClient treeAt(Started node) {
    return new TreeClient(node.context().groups(), node.context().time());
  }

  private DirectWrites writesAt(Started node) {
    return new DirectWrites(treeAt(node), home.world.random().nextLong());
  }

  Shelf etcd() {
    return new Shelf(Parts.ETCD, true,
        (node, name, text) -> write(node, new Operation.Put(bytesOf(name), bytesOf(text), 0, false, false, true)),
        (node, name) -> write(node, new Operation.Delete(KeySpan.only(bytesOf(name)))),
        (node, name) -> etcdAt(node).ask(EtcdQuery.Scan.of(KeySpan.only(bytesOf(name)), new EtcdQuery.AtRevision(0)), GroupRequest.Kind.QUERY)
            .thenApply(reply -> ((EtcdReply.Scanned) reply).entries().stream().findFirst().flatMap(entry -> textOf(entry.value()))));
  }

  static EtcdGroup etcdAt(Started node) {
    return new EtcdGroup(node.context().groups(), LIMIT);
  }

  private CompletionStage<?> write(Started node, Operation operation) {
    EtcdCommand batch = new EtcdCommand.Batch(home.world.random().nextLong(), 1, Bounds.USUAL, List.of(Transaction.of(operation)));
    return expect(etcdAt(node).send(batch, true), reply -> reply instanceof EtcdReply.Outcomes(var outcomes)
        && !(outcomes.getFirst() instanceof Outcome.Refused));
  }

  private Shelf files() {
    return new Shelf(Parts.FILES, true,
        (node, name, text) -> home.files.on(node.id(), service -> {
          try (Draft draft = service.objects().draft(text.length())) {
            draft.write(bytesOf(text), 0, text.length());
            return service.objects().put(new ObjectName(BUCKET, name), draft, Optional.empty(), new TreeMap<>(), Condition.NONE);
          }
        }),
        (node, name) -> expect(home.files.on(node.id(), service ->
            service.objects().delete(List.of(new NamespaceCommand.Deletion(new ObjectName(BUCKET, name), Condition.NONE)))),
            removals -> removals.getFirst().refusal().isEmpty()),
        (node, name) -> home.files.on(node.id(), service -> read(service.objects(), name)));
  }

  private static Optional<String> read(ObjectStore store, String name) {
    try {
      NamespaceReply.Found found = store.find(new ObjectName(BUCKET, name));
      try (ObjectStream in = store.read(found, 0, found.object().info().sizeBytes())) {
        return textOf(in.readAllBytes());
      }
    } catch (StoreException refused) {
      if (refused.refusal() != Refusal.NO_SUCH_KEY && refused.refusal() != Refusal.NO_SUCH_BUCKET) {
        throw refused;
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <T> CompletionStage<T> expect(CompletionStage<T> reply, Predicate<? super T> isKnown) {
    return reply.thenApply(answer -> {
      if (!isKnown.test(answer)) {
        throw PartRefusal.temporary("the outcome is unknown");
      }
      return answer;
    });
  }

  private static byte[] bytesOf(String text) {
    return text.getBytes(UTF_8);
  }

  private static Optional<String> textOf(byte[] bytes) {
    return Optional.of(new String(bytes, UTF_8));
  }
}
