package io.flotilla.http.cluster;

import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.ClusterAdmin.GroupView;
import io.flotilla.cluster.admin.ClusterAdmin.NodeView;
import io.flotilla.cluster.admin.StopCheck;
import io.flotilla.cluster.host.ClusterIdentity;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.Answers;
import io.flotilla.http.AsOfHeader;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.JsonFields;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** {@code /v1/cluster} and {@code /v1/groups}: shows and changes the groups, and repairs nodes that have lost their data. */
public final class ClusterRoutes {
  // The responses. See Json.write.

  private record Cluster(List<NodeView> nodes, List<GroupView> groups, Map<String, List<String>> obstaclesToStop, Optional<String> id) {}

  private record Groups(List<GroupView> groups) {}

  private record Removed(String id, boolean removed) {}

  private record Led(String id, String leader) {}

  private record Members(String id, NavigableSet<String> voters, NavigableSet<String> learners) {}

  private record Repaired(String id, boolean repaired) {}

  private final ClusterAdmin admin;
  private final Supplier<ClusterIdentity> identity;
  private final Bodies bodies;

  public ClusterRoutes(ClusterAdmin admin, Supplier<ClusterIdentity> identity, Bodies bodies) {
    this.identity = identity;
    this.admin = admin;
    this.bodies = bodies;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/cluster", RequiredPermission.NAME, this::cluster),
        Route.get("/v1/groups", RequiredPermission.NAME, this::groups),
        Route.post("/v1/groups", RequiredPermission.OPERATE, this::add),
        Route.get("/v1/groups/{group}", RequiredPermission.NAME, this::group),
        Route.delete("/v1/groups/{group}", RequiredPermission.OPERATE, this::remove),
        Route.post("/v1/groups/{group}/leader", RequiredPermission.OPERATE, this::transferLeadership),
        Route.put("/v1/groups/{group}/members", RequiredPermission.OPERATE, this::changeMembers),
        Route.post("/v1/nodes/{node}/repair", RequiredPermission.OPERATE, this::repair));
  }

  private CompletionStage<Response> cluster(Call call) {
    call.query();
    return admin.nodes().thenCombine(admin.groups(), (nodes, groups) -> Answers.json(
        new Cluster(nodes, groups, new StopCheck(nodes).obstaclesByNode(), identity.get().clusterId().map(ClusterId::toString))));
  }

  private CompletionStage<Response> groups(Call call) {
    call.query();
    return admin.groups().thenApply(groups -> Answers.json(new Groups(groups)));
  }

  private CompletionStage<Response> group(Call call) {
    call.query();
    return group(call.groupId());
  }

  private CompletionStage<Response> group(String groupId) {
    return admin.groups().thenApply(groups -> groups.stream()
        .filter(group -> group.id().equals(groupId))
        .findFirst()
        .map(Answers::json)
        .orElseGet(() -> Answers.problem(noGroup(groupId, groups))));
  }

  /** The group {@code meta} always exists, so an empty list means that this node has just started and has not reached the registry yet. */
  private static Problem noGroup(String groupId, List<GroupView> groups) {
    return groups.isEmpty()
        ? Problem.unavailable("group '%s': this node has not received the list of groups yet".formatted(groupId), 1)
        : Problem.of(Problem.Kind.NOT_FOUND,
            "group '%s' does not exist; existing groups: %s".formatted(groupId, groups.stream().map(GroupView::id).toList()));
  }

  private CompletionStage<Response> add(Call call) {
    AsOfHeader.checkAbsent(call);
    return bodies.readObject(call, List.of("id", "replicas"), body -> {
      String groupId = id(body, "id", body.string("id"));
      NavigableSet<String> replicas = nodes(body, "replicas", body.has("replicas"));
      return AdminAnswers.after(admin.addGroup(groupId, replicas), () -> group(groupId)).thenApply(response -> response.status() == 200
          ? response.withStatus(201).withHeader("Location", "/v1/groups/" + groupId) : response);
    });
  }

  private CompletionStage<Response> remove(Call call) {
    boolean deletesData = deletesData(call);
    String groupId = call.groupId();
    return (deletesData ? adminFor(call).deleteGroup(groupId) : adminFor(call).removeGroup(groupId))
        .thenApply(reply -> AdminAnswers.of(reply, Answers.json(new Removed(groupId, true))));
  }

  /** The permission to operate gives no access to any data, so it must not destroy any. */
  private static boolean deletesData(Call call) {
    String text = call.query("deleteData").string("deleteData").orElse("false");
    if (text.equals("true")) {
      call.caller().check("deleteData", RequiredPermission.ADMIN);
    } else if (!text.equals("false")) {
      throw Problem.badRequest("query parameter deleteData: must be true or false, not '%s'".formatted(text)).refused();
    }
    return text.equals("true");
  }

  private CompletionStage<Response> transferLeadership(Call call) {
    AsOfHeader.checkAbsent(call);
    String groupId = call.groupId();
    return bodies.readObject(call, List.of("node"), body -> {
      String node = nodeId(body, "node", body.string("node"));
      return admin.transferLeadership(groupId, node).thenApply(reply -> AdminAnswers.of(reply, Answers.json(new Led(groupId, node))));
    });
  }

  private CompletionStage<Response> changeMembers(Call call) {
    String groupId = call.groupId();
    return bodies.readObject(call, List.of("voters", "learners"), body -> {
      NavigableSet<String> voters = nodes(body, "voters", true);
      NavigableSet<String> learners = nodes(body, "learners", false);
      learners.stream().filter(voters::contains).findFirst().ifPresent(both -> {
        throw body.refused("learners", "'%s' is also in voters; a node must be in only one of the lists".formatted(both));
      });
      return adminFor(call).changeMembers(groupId, voters, learners)
          .thenApply(reply -> AdminAnswers.of(reply, Answers.json(new Members(groupId, voters, learners))));
    });
  }

  private CompletionStage<Response> repair(Call call) {
    call.query();
    String node = call.nodeId();
    return adminFor(call).repairNode(node).thenApply(reply -> AdminAnswers.of(reply, Answers.json(new Repaired(node, true))));
  }

  private ClusterAdmin adminFor(Call call) {
    return admin.asOf(AsOfHeader.of(call));
  }

  private static String id(JsonFields body, String name, String id) {
    if (!Registry.isValidId(id)) {
      throw body.refused(name, "must be %s, not '%s'".formatted(Registry.ID_RULE, id));
    }
    return id;
  }

  private static String nodeId(JsonFields body, String name, String id) {
    if (!Registry.isValidNodeId(id)) {
      throw body.refused(name, "must be %s, not '%s'".formatted(Registry.NODE_ID_RULE, id));
    }
    return id;
  }

  static NavigableSet<String> nodes(JsonFields body, String name, boolean required) {
    List<String> listed = body.strings(name, required);
    NavigableSet<String> nodes = new TreeSet<>();
    listed.forEach(node -> nodes.add(nodeId(body, name, node)));
    if (required && nodes.isEmpty()) {
      throw body.refused(name, "empty, must contain at least one node");
    }
    if (nodes.size() < listed.size()) {
      throw body.refused(name, "a node is named twice");
    }
    return nodes;
  }
}
