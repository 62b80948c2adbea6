package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.DatedChange;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code flotilla groups}: Raft groups, their members and leaders. */
@Command(name = "groups", preprocessor = AdminRequests.ShowByDefault.class, description = "Shows, adds, removes and changes Raft groups.")
public final class GroupsCommand {
  private record Members(List<String> voters, List<String> learners) {}

  @Command(name = "list", description = "Shows groups with their leaders and replicas.")
  void list(@Mixin AdminRequests cluster) throws IOException {
    JsonNode groups = cluster.send(Request.get(path("groups")));
    cluster.print(groups, Tables.groups(groups).text());
  }

  @Command(name = "add", description = "Adds a group. It then gets its share of the shards.")
  void add(@Mixin AdminRequests cluster, @Parameters(paramLabel = "GROUP") String group,
      @Option(names = "--replicas", split = ",", paramLabel = "NODE", description = "pin it to these nodes (default: the cluster chooses)")
      List<String> replicas) throws IOException {
    JsonNode added = cluster.begin(Request.json("POST", path("groups"), replicas == null ? Map.of("id", group) : Map.of("id", group, "replicas", replicas)));
    cluster.print(added, "%s runs on %s.".formatted(group, added.path("voters").valueStream().map(JsonNode::asString).collect(Collectors.joining(", "))));
  }

  @Command(name = "remove", description = "Moves a group's shards to the other groups, and removes it. After Ctrl-C, the removal continues.")
  void remove(@Mixin AdminRequests cluster, @Parameters(paramLabel = "GROUP") String group,
      @Option(names = "--delete-data", description = "remove the group of a service or an application, and permanently delete all its data")
      boolean deleteData) throws IOException {
    Request removal = Request.of("DELETE", path("groups", group) + (deleteData ? "?deleteData=true" : ""));
    DatedChange change = cluster.ofRegistry();
    List<String> groups = change.state().path("groups").valueStream().map(JsonNode::asString).toList();
    boolean isBeingRemoved = change.state().path("removing").valueStream().map(JsonNode::asString).anyMatch(group::equals);
    if (!groups.isEmpty() && !groups.contains(group) && !isBeingRemoved) { // The node could take the request for a repeated one.
      throw new CommandFailedException("group %s does not exist; existing groups: %s".formatted(group, groups));
    }
    cluster.print(cluster.complete(change, removal), group + " is removed.");
  }

  @Command(name = "members",
      description = "Pins a group to these members. Returns once the membership has changed. After Ctrl-C, the change continues.")
  void members(@Mixin AdminRequests cluster, @Parameters(paramLabel = "GROUP") String group,
      @Option(names = "--voters", required = true, split = ",", paramLabel = "NODE", description = "nodes that vote") List<String> voters,
      @Option(names = "--learners", split = ",", paramLabel = "NODE", description = "nodes that only hold a copy") List<String> learners)
      throws IOException {
    Members members = new Members(voters, learners == null ? List.of() : learners);
    cluster.print(cluster.complete(Request.json("PUT", path("groups", group, "members"), members)), group + " is pinned to these members.");
  }

  @Command(name = "unpin", description = "Lets the cluster choose a group's members again.")
  void unpin(@Mixin AdminRequests cluster, @Parameters(paramLabel = "GROUP") String group) throws IOException {
    cluster.print(cluster.beginOnce(Request.of("DELETE", path("groups", group, "pin"))), group + " is not pinned.");
  }

  @Command(name = "transfer", description = "Transfers a group's leadership to a node. Balancing may move it again.")
  void transfer(@Mixin AdminRequests cluster, @Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "NODE") String node)
      throws IOException {
    cluster.print(cluster.begin(Request.json("POST", path("groups", group, "leader"), Map.of("node", node))), "%s leads %s.".formatted(node, group));
  }
}
