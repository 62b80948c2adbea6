package io.flotilla.cluster.wire;

import static java.util.Map.entry;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.ViewChange;
import io.flotilla.cluster.admin.GroupDeletion;
import io.flotilla.cluster.admin.Samples;
import io.flotilla.cluster.check.CheckProtocol;
import io.flotilla.cluster.client.ViewProtocol;
import io.flotilla.cluster.health.HealthProtocol;
import io.flotilla.cluster.history.Chronicler;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.links.LinkProtocol;
import io.flotilla.cluster.machines.VersionRaiser;
import io.flotilla.cluster.planner.Overview;
import io.flotilla.cluster.planner.Planner;
import io.flotilla.cluster.planner.Reporter;
import io.flotilla.cluster.quota.QuotaReport;
import io.flotilla.cluster.top.TopProtocol;
import io.flotilla.cluster.upgrade.NodeVersion;
import io.flotilla.cluster.upgrade.Upgrader;
import io.flotilla.persistence.kryo.RecordModule;
import java.util.Map;

/** Registers the messages about the cluster, between nodes and to clients. */
public final class ClusterKryo extends RecordModule {
  public ClusterKryo() {
    super(Map.ofEntries(
        entry(400, ViewProtocol.GetView.class),
        entry(401, ClusterView.class),
        entry(402, GroupManager.GetOrigin.class),
        entry(403, GroupManager.Origin.class),
        entry(404, Reporter.GetReport.class),
        entry(405, Reporter.Report.class),
        entry(406, Planner.GetOverview.class),
        entry(407, Overview.class),
        entry(408, Samples.GetSamples.class),
        entry(409, Samples.OfNode.class),
        entry(410, Upgrader.GetVersion.class),
        entry(411, Upgrader.RaiseFolder.class),
        entry(412, NodeVersion.class),
        entry(413, GroupDeletion.Prepare.class),
        entry(414, GroupDeletion.Prepared.class),
        entry(415, ViewProtocol.GetViewChange.class),
        entry(416, ViewChange.class),
        entry(417, Chronicler.GetEvents.class),
        entry(418, Chronicler.OfNode.class),
        entry(419, LinkProtocol.GetLinks.class),
        entry(420, LinkProtocol.Links.class),
        entry(421, HealthProtocol.GetConditions.class),
        entry(422, HealthProtocol.Conditions.class),
        entry(423, CheckProtocol.GetHash.class),
        entry(424, CheckProtocol.HashReport.class),
        entry(425, GroupManager.QuarantineReplica.class),
        entry(426, GroupManager.QuarantineOutcome.class),
        entry(427, VersionRaiser.GetCodeVersion.class),
        entry(428, VersionRaiser.CodeVersion.class),
        entry(430, TopProtocol.Busiest.class),
        entry(431, GroupManager.Introduce.class),
        entry(432, TopProtocol.GetTraffic.class),
        entry(433, TopProtocol.Traffic.class),
        entry(434, QuotaReport.class)));
  }
}
