package io.flotilla.cli;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.persistence.DataDirectory;
import io.flotilla.persistence.SnapshotArchive;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the state machines of a node restore from a folder that the conversion has written.
 *
 * @param answers all keys and the next revision, in the form of the recorded answers
 */
record ConvertedFolder(JsonNode answers, Registry registry) {
  private static final ObjectMapper JSON = new ObjectMapper();

  static ConvertedFolder read(Path folder, String node) throws IOException {
    StateMachine keys = new KvStateMachine("g1", 0);
    StateMachine meta = new SectionedStateMachine(new RegistryStateMachine(), Map.of());
    try (DataDirectory _ = DataDirectory.open(folder, node)) {
      ActorSystem system = ActorSystem.create("test", ConfigFactory.parseMap(Map.of("pekko.loglevel", "OFF",
          "flotilla.persistence.directory", folder.toString(), "flotilla.persistence.disk-reserve", 0)));
      try {
        SnapshotArchive snapshots = RocksPersistence.get(system).snapshotArchive();
        keys.restore(snapshots.find("raft|g1|" + node, 1).orElseThrow().open(0));
        meta.restore(snapshots.find("raft|meta|" + node, 1).orElseThrow().open(0));
      } finally {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
      }
    }
    return new ConvertedFolder(answersOf(keys), Registry.CODEC.decode(meta.query(new byte[0]).orElseThrow()));
  }

  private static JsonNode answersOf(StateMachine keys) throws IOException {
    KvQuery scan = new KvRequest.Scan(new byte[0], Optional.empty(), Optional.empty(), 1000, Optional.empty(),
        KvRequest.Consistency.STALE);
    KvReply.Scanned page = (KvReply.Scanned) KvResult.CODEC.decode(keys.query(KvQuery.CODEC.encode(scan)).orElseThrow());
    ObjectNode answers = JSON.createObjectNode().put("nextRevision", page.revision() + 1);
    ArrayNode items = answers.putArray("items");
    page.items().forEach(item -> items.addObject().put("key", item.key().toString())
        .put("value", Base64.getEncoder().encodeToString(item.value()))
        .put("version", item.version()).put("revision", item.revision()));
    return JSON.readTree(answers.toString()); // so that numbers have the same types as those of a file
  }
}
