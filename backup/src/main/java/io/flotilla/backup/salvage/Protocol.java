package io.flotilla.backup.salvage;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.contents.Parts;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.etcd.gateway.EtcdBackup;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.store.EtcdMachine;
import io.flotilla.etcd.store.PageLimits;
import io.flotilla.etcd.store.Saved;
import io.flotilla.kv.salvage.ReplayedGroup;
import io.flotilla.kv.salvage.Replica;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import java.io.IOError;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The parts whose groups a salvage replays, besides the keys and {@code meta}. In the order of a backup's lines. */
enum Protocol {
  TREE(Parts.TREE, TreeClient.GROUP),
  ETCD(Parts.ETCD, EtcdGroup.ID);

  private static final long VIEW = 1;

  final String part;
  final String group;

  Protocol(String part, String group) {
    this.part = part;
    this.group = group;
  }

  StateMachine newMachine() {
    return switch (this) {
      case TREE -> new TreeStateMachine(TreeStateMachine.Limits.USUAL);
      case ETCD -> new EtcdMachine(PageLimits.USUAL);
    };
  }

  /** The zxid or revision, if the backup has this part. */
  OptionalLong revisionIn(BackupHeader header) {
    return switch (this) {
      case TREE -> header.treeZxid();
      case ETCD -> header.etcdRevision();
    };
  }

  BackupHeader addTo(BackupHeader header, long revision) {
    return switch (this) {
      case TREE -> header.withTree(revision);
      case ETCD -> header.withEtcd(revision);
    };
  }

  void copy(BackupReader base, BackupWriter file) throws IOException {
    switch (this) {
      case TREE -> {
        for (Optional<SavedZnode> next = base.nextZnode(); next.isPresent(); next = base.nextZnode()) {
          file.write(next.get());
        }
      }
      case ETCD -> {
        for (Optional<Saved> next = base.nextOfEtcd(); next.isPresent(); next = base.nextOfEtcd()) {
          file.write(next.get());
        }
      }
    }
  }

  /** Reads all of the group, and returns its zxid or revision. Without a file, it only finds damage. */
  long copy(ReplayedGroup replayed, Optional<BackupWriter> file) throws IOException {
    return switch (this) {
      case TREE -> copyTree(replayed, file);
      case ETCD -> copyEtcd(replayed, file);
    };
  }

  private static long copyTree(ReplayedGroup tree, Optional<BackupWriter> file) throws IOException {
    if (TreeReply.CODEC.decode(tree.apply(TreeCommand.CODEC.encode(new TreeCommand.KeepView(VIEW)))) instanceof TreeReply.Importing) {
      throw unfinished();
    }
    for (Optional<String> after = Optional.empty();;) {
      byte[] query = TreeQuery.CODEC.encode(new TreeQuery.ReadView(VIEW, after, Long.MAX_VALUE));
      TreeReply.ViewPage page = (TreeReply.ViewPage) TreeReply.CODEC.decode(tree.query(query));
      if (page.znodes().isEmpty()) {
        return page.zxid();
      }
      if (file.isPresent()) {
        for (SavedZnode znode : page.znodes()) {
          file.get().write(znode);
        }
      }
      after = Optional.of(page.znodes().getLast().path());
    }
  }

  private static long copyEtcd(ReplayedGroup store, Optional<BackupWriter> file) throws IOException {
    GroupClient local = request -> CompletableFuture.completedFuture(new GroupReply.Answered(store.query(request.payload())));
    EtcdBackup backup = await(EtcdBackup.beginWithoutLeader(new EtcdGroup(local, Duration.ZERO))).orElseThrow(Protocol::unfinished);
    for (List<? extends Saved> page = await(backup.nextPage()); !page.isEmpty(); page = await(backup.nextPage())) {
      if (file.isPresent()) {
        for (Saved saved : page) {
          file.get().write(saved);
        }
      }
    }
    return backup.revision();
  }

  private static <T> T await(CompletionStage<T> result) throws IOException {
    try {
      return result.toCompletableFuture().join();
    } catch (CompletionException failure) {
      throw failure.getCause() instanceof IOError unreadable ? Replica.failureOf(unreadable)
          : new IOException(failure.getCause().getMessage(), failure);
    }
  }

  private static IOException unfinished() {
    return new IOException("an import or a restore into it is unfinished");
  }
}
