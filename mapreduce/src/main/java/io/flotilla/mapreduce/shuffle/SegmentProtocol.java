package io.flotilla.mapreduce.shuffle;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.TaskId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The protocol between reduce tasks and segment servers. The client begins a connection with {@link #MAGIC}. Then requests and answers
 * alternate.
 *
 * <p>A request: job id (UTF), map task (int), attempt (long), partition (int), the job's secret (UTF). An answer: {@link #FOUND}, length (long),
 * number of records (long), CRC32C (int) and the segment itself; or {@link #GONE} and the reason (UTF).
 */
final class SegmentProtocol {
  /** The letters FMSH and the version. */
  static final long MAGIC = 0x464D534800000001L;
  static final byte FOUND = 1;
  static final byte GONE = 0;

  private SegmentProtocol() {}

  record Request(AttemptId mapAttempt, int partition, String secret) {
    void writeTo(DataOutputStream out) throws IOException {
      out.writeUTF(mapAttempt.task().jobId());
      out.writeInt(mapAttempt.task().number());
      out.writeLong(mapAttempt.attempt());
      out.writeInt(partition);
      out.writeUTF(secret);
    }

    static Request readFrom(DataInputStream in) throws IOException {
      TaskId task = new TaskId(in.readUTF(), TaskId.Phase.MAP, in.readInt());
      return new Request(new AttemptId(task, in.readLong()), in.readInt(), in.readUTF());
    }
  }
}
