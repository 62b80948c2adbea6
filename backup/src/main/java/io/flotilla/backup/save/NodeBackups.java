package io.flotilla.backup.save;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.Origin;
import io.flotilla.backup.calls.BackupChoice;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.order.PartSaver;
import io.flotilla.backup.order.Saving;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.kv.backup.Backups;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.transfer.TreeBackup;
import io.flotilla.zookeeper.transfer.ZnodeLimits;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Begins backups on a node. Results fail with a {@link PartRefusal} unless they succeed. Thread-safe. */
public final class NodeBackups {
  /** For each page of etcd's keys. It outlasts an election. */
  private static final Duration ETCD_LIMIT = Duration.ofSeconds(15);

  /**
   * What the node gives to its backups.
   *
   * @param version of the program, for the header
   * @param origin may read the disk
   * @param blocking compresses the file
   */
  public record Platform(GroupClient groups, ClientTime time, InstantSource clock, Supplier<RandomGenerator> randoms,
      String version, Supplier<Origin> origin, Executor blocking) {}

  /** The parts of a backup that has not begun. {@code leftOut} are the other {@link BackupPart}s that have data. */
  public record Plan(BackupChoice choice, List<BackupPart> chosen, List<String> leftOut) {}

  private final Platform node;
  private final ClusterParts parts;
  private final ZnodeLimits znodeLimits;

  public NodeBackups(Platform node, ClusterParts parts, ZnodeLimits znodeLimits) {
    this.node = node;
    this.parts = parts;
    this.znodeLimits = znodeLimits;
  }

  /** Changes nothing. */
  public CompletionStage<Plan> plan(BackupChoice choice) {
    return parts.survey().thenApply(survey -> {
      List<BackupPart> chosen = parts.chosen(choice.parts().orElse(List.of()), survey);
      if (!choice.keysOnly()) {
        requireAllGroups(chosen);
      }
      List<String> names = chosen.stream().map(BackupPart::name).toList();
      return new Plan(choice, chosen, survey.keySet().stream().filter(name -> survey.get(name) && !names.contains(name)).toList());
    });
  }

  private void requireAllGroups(List<BackupPart> chosen) {
    Set<String> saved = new HashSet<>(Set.of(TreeClient.GROUP, EtcdGroup.ID, NamespaceClient.GROUP));
    chosen.forEach(part -> saved.addAll(part.groupIds()));
    List<String> lacking = parts.groupIds().get().stream().filter(id -> GroupKinds.isOfService(id) && !saved.contains(id)).toList();
    if (!lacking.isEmpty()) {
      throw PartRefusal.lasting(("this backup cannot contain the state of %s; to save the keys and users without "
          + "it, add --keys-only, or keys-only=true in a URL. With parts=all, it is saved too")
          .formatted(String.join(", ", lacking)));
    }
  }

  /**
   * The keys begin after etcd's keys and the names, so that no write waits for a backup which those refuse.
   *
   * @param id replaces an unfinished backup with the same id
   */
  public CompletionStage<Saving> begin(UUID id, Plan plan) {
    List<PartSaver> names = List.of(new NameSaver(new AccessClient(node.groups)));
    List<PartSaver> keys = List.of(new KeySaver(new Backups(node.groups, node.time, node.randoms), id));
    List<PartSaver> tree = has(TreeClient.GROUP) && !plan.choice.without().contains(Parts.TREE) ? List.of(newTreeSaver()) : List.of();
    List<PartSaver> etcd = has(EtcdGroup.ID) && !plan.choice.without().contains(Parts.ETCD) ? List.of(newEtcdSaver()) : List.of();
    List<PartSaver> records = plan.chosen.stream().<PartSaver>map(part -> new RecordSaver(part, id)).toList();
    return Saving.begin(joined(List.of(etcd, names, keys, tree, records)), joined(List.of(names, tree, etcd, records, keys)),
        () -> headerOf(plan), node.blocking);
  }

  private BackupHeader headerOf(Plan plan) {
    return new BackupHeader(node.clock.instant(), node.version, 0).withOrigin(node.origin.get()).withLacks(lacksOf(plan));
  }

  private PartSaver newTreeSaver() {
    return new TreeSaver(new TreeBackup(new TreeClient(node.groups, node.time), znodeLimits, node.randoms.get().nextLong()));
  }

  private PartSaver newEtcdSaver() {
    return new EtcdSaver(new EtcdGroup(node.groups, ETCD_LIMIT), node.randoms.get().nextLong(), node.time::nanos);
  }

  private List<String> lacksOf(Plan plan) {
    List<String> lacks = new ArrayList<>(plan.leftOut);
    if (has(TreeClient.GROUP) && plan.choice.without().contains(Parts.TREE)) {
      lacks.add(Parts.TREE);
    }
    if (has(EtcdGroup.ID) && plan.choice.without().contains(Parts.ETCD)) {
      lacks.add(Parts.ETCD);
    }
    return List.copyOf(lacks);
  }

  private boolean has(String groupId) {
    return parts.groupIds().get().contains(groupId);
  }

  private static List<PartSaver> joined(List<List<PartSaver>> lists) {
    return lists.stream().flatMap(List::stream).toList();
  }
}
