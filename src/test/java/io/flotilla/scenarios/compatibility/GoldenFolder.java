package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.node.LocalToken;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Records a data folder, and the answers that its own release gives after it has opened the folder. The folder has
 * table files, small and large snapshots, and a log after them. Its node is killed while a map task runs, a move is
 * frozen, and a transaction has all its votes but no commit.
 */
final class GoldenFolder {
  static final String DATA = "data.zip";
  static final String ANSWERS = "data-answers.jsonl";

  /** Early snapshots and a small folder. The held threads must leave others for the rest of the node. */
  private static final String SETTINGS = """
      raft { snapshot-after-size = 16 KiB, retain-log-size = 0 }
      kv.history-size = 64 KiB
      persistence.disk-reserve = 0
      """;
  private static final String MORE_THREADS = "-XX:ActiveProcessorCount=4";
  /** More than one chunk of a snapshot, so that the snapshot gets files of its own. */
  private static final String LARGE_VALUE = "0123456789".repeat(27_000);
  /** A snapshot is due only when the log is larger than the state. Requests with this text make the log grow. */
  private static final String FILLER = "A".repeat(4000);

  private GoldenFolder() {}

  static void record(int level, Path scratch) throws Exception {
    Path first = Files.createDirectory(scratch.resolve("first"));
    String questions = fillAndKill(level, first);
    Files.delete(SingleNode.dataIn(first).resolve(LocalToken.FILE));
    Zips.pack(SingleNode.dataIn(first), Levels.file(level, DATA));

    Path second = Files.createDirectory(scratch.resolve("second"));
    Zips.unpack(Levels.file(level, DATA), SingleNode.dataIn(second));
    try (SingleNode node = new SingleNode(second, level); Player player = node.player()) {
      Exchange.writeAll(player.record(Exchange.parseAll(questions)), Levels.file(level, ANSWERS));
    }
  }

  /** Returns the questions, with the ids and tokens that the node has given out. */
  private static String fillAndKill(int level, Path folder) throws Exception {
    String afterRestart;
    String questions;
    try (SingleNode node = new SingleNode(folder, level, SETTINGS, List.of()); Player player = node.player()) {
      succeed(player, script("1-before-restart").replace("LARGE_VALUE", LARGE_VALUE).replace("FILLER", FILLER));
      afterRestart = player.expand(script("2-after-restart"));
      questions = player.expand(script("4-questions"));
    }
    int port = LocalCluster.freePorts(1);
    try (SingleNode node = new SingleNode(folder, level, SETTINGS, List.of(Debugger.jvmOption(port), MORE_THREADS));
        Player player = node.player()) {
      succeed(player, afterRestart);
      List<Exchange> unfinished = Exchange.parseAll(script("3-unfinished"));
      Debugger debugger = new Debugger(port);
      debugger.holdThread("io.flotilla.mapreduce.engine.MapTask", "run", () -> player.begin(unfinished.get(0)));
      debugger.holdThread("io.flotilla.kv.move.ShardMover", "decide", () -> player.begin(unfinished.get(1)));
      debugger.holdNode("io.flotilla.kv.transaction.VoteClient", "commit", () -> player.begin(unfinished.get(2)));
      return player.expand(questions);
    }
  }

  private static void succeed(Player player, String script) throws IOException, InterruptedException {
    assertThat(player.record(Exchange.parseAll(script)))
        .allSatisfy(exchange -> assertThat(exchange.answer().path("status").asInt()).isBetween(200, 299));
  }

  private static String script(String name) throws IOException {
    return Files.readString(Levels.FOLDER.resolve("golden-script").resolve(name + ".jsonl"));
  }
}
