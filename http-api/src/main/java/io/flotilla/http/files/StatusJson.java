package io.flotilla.http.files;

import io.flotilla.files.FileAdmin;
import io.flotilla.files.chunk.NodeStatus;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.node.Roster;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.UUID;

/** The answer to {@code GET /v1/files}. {@code openapi/files.yaml} explains the fields. */
record StatusJson(long buckets, long objects, long objectBytes, long uploads, long chunks, long liveBytes, int chainSize,
    long shortChains, List<NodeJson> nodes) {

  record NodeJson(String id, String state, String incarnation, long chunks, long liveBytes, long capacityBytes, boolean full,
      Optional<ReportJson> report) {}

  record ReportJson(SortedSet<String> knownPorts, long freeBytes, long files, long storedBytes, long pendingCopies,
      long copiedBytes, long damagedBlocks, long unreadablePieces, long sinceRoundMillis, boolean checking,
      long chunksToScrub, long sinceScrubMillis) {}

  static StatusJson of(FileAdmin.Status status) {
    NamespaceReply.Summary namespace = status.summary();
    return new StatusJson(namespace.buckets(), namespace.objects(), namespace.objectBytes(), namespace.uploads(), namespace.all().chunks(),
        namespace.all().liveBytes(), status.roster().fullChainSize(), status.shortChains(),
        status.roster().sites().values().stream().map(site -> nodeOf(site, status)).toList());
  }

  private static NodeJson nodeOf(Roster.Site site, FileAdmin.Status status) {
    NamespaceReply.Share share = status.summary().byNode().getOrDefault(site.node(), NamespaceReply.Share.NONE);
    return new NodeJson(site.node(), site.state().label(), incarnationOf(site.port()), share.chunks(), share.liveBytes(),
        site.announcement().capacityBytes(), site.announcement().isFull(),
        Optional.ofNullable(status.nodes().get(site.node())).map(StatusJson::reportOf));
  }

  /** A node draws a new secret at each start. The beginning of its hash shows the change, but not the secret. */
  private static String incarnationOf(ChunkPort port) {
    return UUID.nameUUIDFromBytes(port.secret().getBytes(StandardCharsets.UTF_8)).toString().substring(0, 8);
  }

  private static ReportJson reportOf(NodeStatus node) {
    NodeStatus.Repairs repairs = node.repairs();
    NodeStatus.Scrubbing scrubbing = node.scrubbing();
    return new ReportJson(node.knownPorts(), node.freeBytes(), repairs.files(), repairs.storedBytes(), repairs.pendingCopies(),
        repairs.copiedBytes(), repairs.damagedBlocks(), repairs.unreadablePieces(), repairs.sinceRound().toMillis(),
        scrubbing.isChecking(), scrubbing.pendingChunks(), scrubbing.sincePass().toMillis());
  }
}
