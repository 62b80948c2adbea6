package io.flotilla.raft.machine;

import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import java.util.Optional;
import java.util.function.Function;

/** Refuses the commands that a codec cannot decode at this level. */
public record CodecCheck(RecordCodec<?> commands, int level, Function<MalformedException, byte[]> refusal) implements CommandCheck {
  @Override
  public Optional<byte[]> refusalOf(byte[] command) {
    try {
      var _ = commands.decode(command, level);
      return Optional.empty();
    } catch (MalformedException malformed) {
      return Optional.of(refusal.apply(malformed));
    }
  }
}
