package io.flotilla.cluster.access;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** The S3 keys in a backup, with their secrets. A restore loads them after the names. */
public final class S3KeyPart implements BackupPart {
  public static final String NAME = "s3-keys";

  /** {@code permissions} are those that the key's name had. */
  @Since(3)
  record SavedS3Key(AccessList.Token key, Permissions permissions, String secret) {
    static final RecordCodec<SavedS3Key> CODEC = RecordCodec.of(SavedS3Key.class);

    @Override
    public String toString() {
      return key.toString();
    }
  }

  private final AccessClient access;
  private final S3KeyClient keys;

  public S3KeyPart(GroupClient groups) {
    access = new AccessClient(groups);
    keys = new S3KeyClient(groups, access);
  }

  /** Whether the key of this record has not been revoked in the list. */
  public static boolean isIn(AccessList list, byte[] record) {
    AccessList.Token key = PartRefusal.decode(SavedS3Key.CODEC, record).key;
    return list.s3Key(key.id()).equals(Optional.of(key));
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public CompletionStage<Boolean> hasData() {
    return access.read().thenApply(list -> list.map(known -> !known.s3Slots().isEmpty()).orElse(true));
  }

  @Override
  public CompletionStage<Pages> save(UUID id) {
    return keys.refresh().thenApply(isFresh -> {
      AccessList list = keys.list().filter(_ -> isFresh).orElseThrow(PartRefusal::ofSilentMeta);
      Iterator<List<byte[]>> pages = List.of(recordsOf(list), List.<byte[]>of()).iterator();
      return () -> completedFuture(pages.next());
    });
  }

  /** A key without a secret has been revoked meanwhile. */
  private List<byte[]> recordsOf(AccessList list) {
    return list.s3Slots().stream().map(slot -> list.tokens().get(slot))
        .flatMap(key -> keys.secretOf(list, key.id()).map(secret -> new SavedS3Key(key, list.names().get(key.name()), secret))
            .stream())
        .map(SavedS3Key.CODEC::encode).toList();
  }

  @Override
  public CompletionStage<Loaded> load(Load load) {
    CompletionStage<?> done = completedFuture(null);
    for (byte[] record : load.records()) {
      done = done.thenCompose(_ -> access.read())
          .thenCompose(list -> add(list.orElseThrow(PartRefusal::ofSilentMeta), PartRefusal.decode(SavedS3Key.CODEC, record)));
    }
    return done.thenApply(_ -> Loaded.after(load));
  }

  /** As with tokens, a key is left out if its name has other permissions here. The restore reports such names. */
  private CompletionStage<Void> add(AccessList list, SavedS3Key saved) {
    if (!saved.permissions.equals(list.names().get(saved.key.name()))) {
      return completedFuture(null);
    }
    return keys.create(list, saved.key, saved.secret).thenAccept(reply -> {
      if (reply instanceof AdminReply.Conflict(var detail)) {
        throw PartRefusal.lasting(detail);
      }
      if (!(reply instanceof AdminReply.Done)) {
        throw PartRefusal.ofSilentMeta();
      }
    });
  }
}
