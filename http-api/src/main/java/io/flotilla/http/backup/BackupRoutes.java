package io.flotilla.http.backup;

import io.flotilla.backup.BackupHeader;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.backup.BackupNotesClient;
import io.flotilla.cluster.machines.MachinePart;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.etcd.gateway.EtcdBackup;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.BackupIds;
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
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * {@code GET /v1/backup}: all keys of one moment, the names, ZooKeeper's tree, etcd's keys and the services' parts, as
 * a file.
 */
public final class BackupRoutes {
  private static final String GZIP = "application/gzip";
  private static final String WITHOUT_TREE = "; to save the rest, add --without-tree, or without-tree=true in a URL";
  private static final String WITHOUT_ETCD = "; to save the rest, add --without-etcd, or without-etcd=true in a URL";

  /**
   * What a backup has apart from the keys and the names.
   *
   * @param lacks for the file's header. It is empty unless the client knows parts, because release 1.0.0 cannot read it
   */
  private record Parts(UUID id, boolean hasTree, Optional<EtcdBackup> etcd, List<BackupPart> ofServices,
      List<String> leftOut, List<String> lacks) {}

  private final Backups backups;
  private final AccessClient access;
  private final ClusterParts parts;
  private final Optional<Supplier<TreeBackup>> trees;
  private final EtcdGroup etcd;
  private final BackupNotesClient notes;
  private final Executor blocking;

  /** {@code trees} creates a reader of ZooKeeper's tree for each backup. {@code blocking} compresses the file. */
  public BackupRoutes(Backups backups, AccessClient access, ClusterParts parts,
      Optional<Supplier<TreeBackup>> trees, EtcdGroup etcd, BackupNotesClient notes, Executor blocking) {
    this.parts = parts;
    this.trees = trees;
    this.etcd = etcd;
    this.notes = notes;
    this.backups = backups;
    this.access = access;
    this.blocking = blocking;
  }

  public List<Route> routes() {
    return List.of(Route.get("/v1/backup", RequiredPermission.ADMIN, this::backup));
  }

  private CompletionStage<Response> backup(Call call) {
    QueryParameters query = call.query("id", "keys-only", "without-tree", "without-etcd", "parts");
    boolean hasTree = !isTrue(query, "without-tree") && groupIds().stream().anyMatch(this::isTree);
    boolean hasEtcd = !isTrue(query, "without-etcd") && groupIds().contains(EtcdGroup.ID);
    boolean acceptsLoss = isTrue(query, "keys-only");
    UUID owner = query.string("id").map(BackupIds::of).orElseGet(UUID::randomUUID);
    Optional<String> wanted = query.string("parts");
    CompletionStage<?> level = wanted.isPresent() ? notes.requireLevel() : CompletableFuture.completedFuture(null);
    return BackupAnswers.ofPart(level.thenCompose(_ -> parts.survey()).thenCompose(survey -> {
      List<BackupPart> chosen = parts.chosen(wanted.orElse(""), survey);
      List<String> names = chosen.stream().map(BackupPart::name).toList();
      if (!acceptsLoss) {
        requireAllGroups(names);
      }
      List<String> leftOut = survey.keySet().stream().filter(name -> survey.get(name) && !names.contains(name)).toList();
      if (call.request().method().equals("HEAD")) {
        // The body would never be read, so the backup would block others for a minute.
        return CompletableFuture.completedFuture(fileOf(Pieces.NONE, leftOut));
      }
      List<String> lacks = wanted.isEmpty() ? List.of() : lacks(leftOut, hasTree, hasEtcd);
      return backup(owner, hasEtcd, begun -> new Parts(owner, hasTree, begun, chosen, leftOut, lacks));
    }));
  }

  private Set<String> groupIds() {
    return parts.groupIds().get();
  }

  private void requireAllGroups(List<String> chosen) {
    List<String> lacking = groupIds().stream().filter(id -> GroupKinds.isOfService(id) && !isTree(id))
        .filter(id -> !id.equals(NamespaceClient.GROUP) && !id.equals(EtcdGroup.ID)
            && !chosen.contains(MachinePart.nameOf(id)))
        .toList();
    if (!lacking.isEmpty()) {
      throw Problem.of(Problem.Kind.CONFLICT,
          ("this backup cannot contain the state of %s; to save the keys and names without "
          + "it, add --keys-only, or keys-only=true in a URL. From level 3 on, parts=all saves it")
          .formatted(String.join(", ", lacking))).refused();
    }
  }

  private List<String> lacks(List<String> leftOut, boolean hasTree, boolean hasEtcd) {
    List<String> lacks = new ArrayList<>(leftOut);
    if (!hasTree && groupIds().stream().anyMatch(this::isTree)) {
      lacks.add("tree");
    }
    if (!hasEtcd && groupIds().contains(EtcdGroup.ID)) {
      lacks.add("etcd");
    }
    return lacks;
  }

  private CompletionStage<Response> backup(UUID owner, boolean hasEtcd, Function<Optional<EtcdBackup>, Parts> partsWith) {
    CompletionStage<Optional<EtcdBackup>> ofEtcd = hasEtcd
        ? beginEtcd().thenApply(Optional::of)
        : CompletableFuture.completedFuture(Optional.empty());
    return ofEtcd.thenCompose(begun -> begin(owner, partsWith.apply(begun)))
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
        parts.etcd().stream().mapToLong(EtcdBackup::revision).findAny(),
        parts.ofServices().stream().map(BackupPart::name).toList(), parts.lacks());
    return new BackupStream(keys, tree, parts.etcd(), new PartSequence(parts.id(), parts.ofServices()), header, names,
        blocking);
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
    List<String> known = leftOut.stream().filter(Set.of("files", "registers")::contains).toList();
    return known.isEmpty() ? file : file.withHeader("Flotilla-Left-Out", String.join(", ", known));
  }
}
