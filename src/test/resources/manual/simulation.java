import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.Faults;
import io.flotilla.simulation.Simulation;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;

abstract class Page {
  static class Counter implements StateMachine {
    public native byte[] apply(long index, long timeMillis, byte[] command);
    public native Optional<byte[]> query(byte[] query);
    public native SnapshotContent snapshot();
    public native void restore(InputStream in);
    public native long sizeBytes();
  }

  long seed;

  abstract byte[] number(long value);
}
