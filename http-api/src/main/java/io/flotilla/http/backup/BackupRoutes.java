package io.flotilla.http.backup;

import io.flotilla.backup.BackupHeader;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.transfer.EtcdBackup;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.BuildInfo;
import io.flotilla.http.Call;
import io.flotilla.http.Content;
import io.flotilla.http.Pieces;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.kv.backup.Answer;
import io.flotilla.kv.backup.Backup;
import io.flotilla.kv.backup.Backups;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.transfer.TreeBackup;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** {@code GET /v1/backup}: all keys of one moment, the names, ZooKeeper's tree and etcd's keys, as a file. */
public final class BackupRoutes {
  private static final String GZIP = "application/gzip";
  private static final String WITHOUT_TREE = "; to save the rest, add --without-tree, or without-tree=true in a URL";
  private static final String WITHOUT_ETCD = "; to save the rest, add --without-etcd, or without-etcd=true in a URL";

  /** What a backup has beside the keys and the names. */
  private record Parts(boolean hasTree, Optional<EtcdBackup> etcd, List<String> leftOut) {}

  private final Backups backups;
  private final AccessClient access;
  private final Supplier<? extends Set<String>> groupIds;
  private final Optional<Supplier<TreeBackup>> trees;
  private final EtcdGroup etcd;
  private final RegisterClient registers;
  private final Executor blocking;

  /** {@code trees} creates a reader of ZooKeeper's tree for each backup. {@code blocking} compresses the file. */
  public BackupRoutes(Backups backups, AccessClient access, Supplier<? extends Set<String>> groupIds,
      Optional<Supplier<TreeBackup>> trees, EtcdGroup etcd, RegisterClient registers, Executor blocking) {
    this.groupIds = groupIds;
    this.trees = trees;
    this.etcd = etcd;
    this.registers = registers;
    this.backups = backups;
    this.access = access;
    this.blocking = blocking;
  }

  /**
   * Refuses a request until the node has the list of groups. Otherwise a backup would lack the groups that the node
   * does not know.
   */
  public static Set<String> groupIdsIn(ClusterDirectory directory) {
    ClusterView view = directory.latest();
    if (view.version() <= 0) {
      throw Problem.unavailable("this node has not received the list of groups yet", 1).refused();
    }
    return view.members().keySet();
  }

  public List<Route> routes() {
    return List.of(Route.get("/v1/backup", RequiredPermission.ADMIN, this::backup));
  }

  private CompletionStage<Response> backup(Call call) {
    QueryParameters query = call.query("id", "keys-only", "without-tree", "without-etcd");
    boolean hasTree = !isTrue(query, "without-tree") && groupIds.get().stream().anyMatch(this::isTree);
    boolean hasEtcd = !isTrue(query, "without-etcd") && groupIds.get().contains(EtcdGroup.ID);
    List<String> lacking = groupIds.get().stream()
        .filter(id -> GroupKinds.isOfService(id) && !isTree(id) && !id.equals(NamespaceClient.GROUP)
            && !id.equals(EtcdGroup.ID)).toList();
    if (!isTrue(query, "keys-only") && !lacking.isEmpty()) {
      throw Problem.of(Problem.Kind.CONFLICT, ("a backup cannot contain the state of %s; to save the keys and names without it, "
          + "add --keys-only, or keys-only=true in a URL").formatted(String.join(", ", lacking))).refused();
    }
    UUID owner = query.string("id").map(id -> UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)))
        .orElseGet(UUID::randomUUID);
    if (call.request().method().equals("HEAD")) {
      // The body would never be read, so the backup would block others for a minute.
      return leftOut().thenApply(leftOut -> fileOf(Pieces.NONE, leftOut));
    }
    CompletionStage<Optional<EtcdBackup>> ofEtcd = hasEtcd
        ? beginEtcd().thenApply(Optional::of)
        : CompletableFuture.completedFuture(Optional.empty());
    return leftOut().thenCombine(ofEtcd, (leftOut, begun) -> new Parts(hasTree, begun, leftOut))
        .thenCompose(parts -> begin(owner, parts))
        .whenComplete((response, _) -> {
          if (response == null || response.status() != HttpURLConnection.HTTP_OK) {
            var _ = ofEtcd.thenAccept(begun -> begun.ifPresent(EtcdBackup::end));
          }
        });
  }

  private CompletionStage<EtcdBackup> beginEtcd() {
    return EtcdBackup.begin(etcd, UUID.randomUUID().getLeastSignificantBits(), System::nanoTime).handle((begun, failure) -> {
      if (failure != null) {
        throw Problem.unavailable("the group %s has not answered in time%s".formatted(EtcdGroup.ID, WITHOUT_ETCD), 1)
            .refused();
      }
      return begun.orElseThrow(() ->
          Problem.of(Problem.Kind.CONFLICT, "an import of etcd's keys is in progress" + WITHOUT_ETCD).refused());
    });
  }

  /** What the cluster has, but the file will not. */
  private CompletionStage<List<String>> leftOut() {
    return registers.list().thenApply(listed -> {
      List<String> parts = new ArrayList<>();
      if (groupIds.get().contains(NamespaceClient.GROUP)) {
        parts.add("files");
      }
      if (mayHaveRegisters(listed)) {
        parts.add("registers");
      }
      return parts;
    });
  }

  private static boolean mayHaveRegisters(RegisterReply reply) {
    return reply instanceof RegisterReply.Listed listed ? !listed.names().isEmpty()
        : !reply.equals(new RegisterReply.NotApplied(RegisterReply.Reason.LEVEL_TOO_LOW));
  }

  private CompletionStage<Response> begin(UUID owner, Parts parts) {
    return AdminAnswers.show(access.read(), names -> BackupAnswers.of(Answer.after(backups.begin(owner), keys ->
        parts.hasTree()
            ? withTree(keys, parts, names)
            : new Answer.Done<>(streamOf(keys, Optional.empty(), parts, names)).now()),
        stream -> fileOf(stream, parts.leftOut())));
  }

  private boolean isTree(String groupId) {
    return trees.isPresent() && groupId.equals(TreeClient.GROUP);
  }

  /** The tree's moment follows that of the keys. The write freeze on their groups also keeps other backups away from its view. */
  private CompletionStage<Answer<BackupStream>> withTree(Backup keys, Parts parts, AccessList names) {
    TreeBackup tree = trees.orElseThrow().get();
    return tree.firstPage().thenCompose(step -> switch (step) {
      case TreeBackup.Page first ->
          new Answer.Done<>(streamOf(keys, Optional.of(new BackupStream.Tree(tree, first)), parts, names)).now();
      case TreeBackup.Refused(var reason) -> end(keys, tree, new Answer.Conflict<>(reason + WITHOUT_TREE));
      case TreeBackup.Failed(var reason) -> end(keys, tree, new Answer.Unavailable<>(reason + WITHOUT_TREE, false));
    });
  }

  private static CompletionStage<Answer<BackupStream>> end(Backup keys, TreeBackup tree, Answer<BackupStream> failure) {
    Background.watch("The end of a backup of the tree", tree.end());
    return keys.end().thenApply(_ -> failure);
  }

  private BackupStream streamOf(Backup keys, Optional<BackupStream.Tree> tree, Parts parts, AccessList names) {
    OptionalLong zxid = tree.stream().mapToLong(read -> read.first().zxid()).findAny();
    BackupHeader header = new BackupHeader(Instant.now(), BuildInfo.version(), keys.revision(), zxid,
        parts.etcd().stream().mapToLong(EtcdBackup::revision).findAny());
    return new BackupStream(keys, tree, parts.etcd(), header, names, blocking);
  }

  static boolean isTrue(QueryParameters query, String name) {
    String value = query.string(name).orElse("false");
    if (!value.equals("true") && !value.equals("false")) {
      throw Problem.badRequest("query parameter %s: must be true or false, not '%s'".formatted(name, value)).refused();
    }
    return value.equals("true");
  }

  private static Response fileOf(Pieces bytes, List<String> leftOut) {
    Response file = Response.of(new Content.Streamed(GZIP, bytes, false));
    return leftOut.isEmpty() ? file : file.withHeader("Flotilla-Left-Out", String.join(", ", leftOut));
  }
}
