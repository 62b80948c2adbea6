package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.shuffle.SegmentServer;
import io.flotilla.mapreduce.sort.KeyBytes;
import io.flotilla.mapreduce.sort.SegmentFileWriter;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What map tasks and reduce tasks on different nodes must agree on. */
final class ShuffleFormats {
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();
  /** The magic number, and a request for partition 1 of attempt 3 of map task 2 of job-1, without its secret. */
  private static final String REQUEST =
      "464d534800000001" + "00056a6f622d31" + "00000002" + "0000000000000003" + "00000001";

  private ShuffleFormats() {}

  static List<Format> all(Path folder) {
    return List.of(Format.writtenBy("shuffle partitions", ShuffleFormats::partitions),
        Format.writtenBy("shuffle secret", () -> MapOutput.secretOf("job-1", "worker")),
        Format.writtenBy("shuffle answer to " + REQUEST, () -> answer(new WorkFolder(folder))));
  }

  private static String partitions() {
    return Stream.of("", "a", "8 bytes.", "more than sixteen bytes").map(key -> key.getBytes(UTF_8))
        .map(key -> Integer.toString(KeyBytes.partition(KeyBytes.hash(key, 0, key.length), 10_000))).collect(joining(" "));
  }

  private static String answer(WorkFolder folder) throws IOException {
    writeMapOutput(folder, new AttemptId(new TaskId("job-1", TaskId.Phase.MAP, 2), 3));
    try (SegmentServer server = SegmentServer.start(folder, HOST.getHostAddress(), 0, Optional.empty());
        Socket socket = new Socket(HOST, server.port())) {
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      out.write(HexFormat.of().parseHex(REQUEST));
      out.writeUTF(MapOutput.secretOf("job-1", server.secret()));
      socket.shutdownOutput();
      return HexFormat.of().formatHex(socket.getInputStream().readAllBytes());
    }
  }

  private static void writeMapOutput(WorkFolder folder, AttemptId attempt) throws IOException {
    folder.scratch(attempt);
    byte[] record = "keyvalue".getBytes(UTF_8);
    try (SegmentFileWriter writer = new SegmentFileWriter(folder.mapOutput(attempt), DiskFloor.NONE)) {
      writer.endSegment();
      writer.append(record, 0, 3, record, 3, 5);
      writer.endSegment();
      writer.finish();
    }
  }
}
