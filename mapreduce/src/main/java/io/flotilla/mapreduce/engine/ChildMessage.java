package io.flotilla.mapreduce.engine;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvRequest;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.JobProbe;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.job.Texts;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Messages between a node and its children, over the child's standard input and output. A message consists of a mark, a length, a kind and a
 * body. The mark detects code that prints to the file descriptor reserved for messages.
 */
sealed interface ChildMessage {
  int MARK = 0xF107111A;
  int MAX_BYTES = 256 * 1024 * 1024;
  RecordCodec<ChildMessage> CODEC = RecordCodec.of(ChildMessage.class);

  /**
   * Node: the first message. Answered by {@link Ready}.
   *
   * @param node id of the node that started the child
   * @param folder from which the node serves map output
   */
  record Begin(MapReduceSettings settings, String node, String folder) implements ChildMessage {}

  /** Child: it is ready for work. */
  record Ready() implements ChildMessage {}

  /** Node: run the code of this job. A child handles one request at a time. */
  sealed interface Request extends ChildMessage {
    JobSpec spec();
  }

  /** Node: run this attempt. Answered by {@link Ended}. */
  record Run(DiskFloor floor, TaskWork work) implements Request {
    @Override
    public JobSpec spec() {
      return work.spec();
    }
  }

  /** Child: progress of the attempt. */
  record Advanced(TaskProgress progress) implements ChildMessage {}

  /** Child: the job's code is ending the JVM at this record. */
  @Since(6)
  record Exiting(Optional<RecordPosition> at) implements ChildMessage {}

  /** Child: the attempt has ended. */
  record Ended(TaskOutcome outcome) implements ChildMessage {}

  /** Node: return the properties of this job. Answered by {@link TraitsAre} or {@link Refused}. */
  record AskTraits(JobSpec spec) implements Request {}

  record TraitsAre(JobProbe.Traits traits) implements ChildMessage {}

  /** Node: return a sample of the keys that the job emits for these ranges. Answered by {@link Sampled} or {@link Refused}. */
  record Sample(JobSpec spec, List<InputRange> ranges, int recordsPerRange) implements Request {
    public Sample {
      ranges = List.copyOf(ranges);
    }
  }

  record Sampled(List<byte[]> keys) implements ChildMessage {
    public Sampled {
      keys = List.copyOf(keys);
    }
  }

  /** Child: the job's class or a parameter is wrong. */
  record Refused(JobRefusedException.Reason reason, String message) implements ChildMessage {
    public Refused {
      message = Texts.reason(message);
    }
  }

  /** Child: send this request to the store. Answered by {@link StoreSays} with the same number. The child continues in the meantime. */
  record AskStore(long number, KvRequest request) implements ChildMessage {}

  record StoreSays(long number, KvAnswer reply) implements ChildMessage {}

  /** Child: make this call of the file store. The task waits for {@link ObjectsSay}. */
  @Since(2)
  record AskObjects(ObjectCall call) implements ChildMessage {}

  @Since(2)
  record ObjectsSay(ObjectCall.Answer answer) implements ChildMessage {}

  /** Writes one message and flushes the stream. */
  static void write(OutputStream out, ChildMessage message) throws IOException {
    byte[] body = CODEC.encode(message);
    out.write(ByteBuffer.allocate(2 * Integer.BYTES + body.length).putInt(MARK).putInt(body.length).put(body).array());
    out.flush();
  }

  /**
   * Reads the next message.
   *
   * @throws java.io.EOFException if the other process has ended
   */
  static ChildMessage read(DataInputStream in) throws IOException {
    int mark = in.readInt();
    int lengthBytes = in.readInt();
    if (mark != MARK || lengthBytes < 1 || lengthBytes > MAX_BYTES) {
      throw new IOException("the data is not a message");
    }
    byte[] body = new byte[lengthBytes];
    in.readFully(body);
    return CODEC.decode(body);
  }
}
