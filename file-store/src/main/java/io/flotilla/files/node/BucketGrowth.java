package io.flotilla.files.node;

import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.raft.machine.meter.Amount;
import java.util.Optional;

/** Finds the commands that may exceed the quota of a bucket. Only the namespace knows what they replace or repeat. Thread-safe. */
public record BucketGrowth(QuotaGuard quotas) {
  private Optional<QuotaUse> obstacleTo(ObjectName target, long objectBytes) {
    return obstacleTo(target, new Amount(objectBytes, 1));
  }

  public Optional<QuotaUse> obstacleTo(ObjectName target, Amount more) {
    return quotas.obstacleToObject(target.bucket(), more);
  }

  /**
   * The size of a copy, a rename or a snapshot is not known here. The end of an upload adds nothing to its parts. A deletion may add
   * a marker, and all deletions of a command are in one bucket.
   */
  Optional<QuotaUse> obstacleTo(NamespaceCommand command) {
    return switch (command) {
      case NamespaceCommand.Put put when endsJob(put) -> Optional.empty();
      case NamespaceCommand.Put put -> obstacleTo(put.name(), put.content().sizeBytes());
      case NamespaceCommand.PutPart part -> obstacleTo(part.name(), new Amount(part.content().sizeBytes(), 0));
      case NamespaceCommand.Append append -> obstacleTo(append.name(), append.content().sizeBytes());
      case NamespaceCommand.Copy copy -> obstacleTo(copy.target(), 0);
      case NamespaceCommand.CreateUpload create -> obstacleTo(create.name(), 0);
      case NamespaceCommand.BeginSnapshot snapshot -> obstacleTo(snapshot.target(), 0);
      case NamespaceCommand.Rename rename when !rename.source().bucket().equals(rename.target().bucket()) ->
          obstacleTo(rename.target(), 0);
      case NamespaceCommand.Delete(var all) when !all.isEmpty() -> obstacleTo(all.getFirst().name(), 0);
      case NamespaceCommand.DeleteVersions(var all, _) when !all.isEmpty() -> obstacleTo(all.getFirst().deletion().name(), 0);
      case NamespaceCommand.PutWithTraits with -> obstacleTo(with.put());
      case NamespaceCommand.CopyWithTraits with -> obstacleTo(with.copy());
      case NamespaceCommand.RestoreVersion restore -> obstacleTo(restore.copy());
      case NamespaceCommand.UploadWithTraits with -> obstacleTo(with.create());
      case NamespaceCommand _ -> Optional.empty();
    };
  }

  private static boolean endsJob(NamespaceCommand.Put put) {
    return put.condition() instanceof Condition.Guarded && put.content().sizeBytes() == 0;
  }
}
