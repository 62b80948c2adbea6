package io.flotilla.http;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.flotilla.cluster.admin.ClusterAdmin;
import java.util.Optional;
import tools.jackson.databind.module.SimpleModule;

/** Annotations for the views of {@link ClusterAdmin}, whose module knows no JSON. These fields appear only with a witness. */
final class WitnessFields {
  interface OfNode {
    @JsonProperty("witness")
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    boolean isWitness();
  }

  interface OfGroup {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Optional<String> failover();
  }

  /** The group shows that of its leader. */
  @JsonIgnoreProperties("failover")
  interface OfReplica {}

  private WitnessFields() {}

  static SimpleModule module() {
    return new SimpleModule("witness")
        .setMixInAnnotation(ClusterAdmin.NodeView.class, OfNode.class)
        .setMixInAnnotation(ClusterAdmin.GroupView.class, OfGroup.class)
        .setMixInAnnotation(ClusterAdmin.ReplicaView.class, OfReplica.class);
  }
}
