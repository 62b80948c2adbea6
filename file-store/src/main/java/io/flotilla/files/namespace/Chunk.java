package io.flotilla.files.namespace;

import java.util.List;

/**
 * What the namespace knows about one file of bytes.
 *
 * @param seed decides which nodes are wanted
 * @param chain the members, each of which has all live pieces
 * @param epoch rises with each {@code Seal} and {@code Join}
 * @param openUntilMillis the group's time at which the namespace seals the chunk; 0 if it is sealed
 * @param liveBytes the size of the live pieces, with their blocks' headers
 */
public record Chunk(long id, long seed, List<String> chain, long epoch, long openUntilMillis, long liveBytes) {

  public Chunk {
    chain = List.copyOf(chain);
  }

  public boolean isOpen() {
    return openUntilMillis != 0;
  }

  Chunk openUntil(long timeMillis) {
    return new Chunk(id, seed, chain, epoch, timeMillis, liveBytes);
  }

  Chunk sealed() {
    return new Chunk(id, seed, chain, epoch + 1, 0, liveBytes);
  }

  Chunk withChain(List<String> next) {
    return new Chunk(id, seed, next, epoch + 1, openUntilMillis, liveBytes);
  }

  Chunk withMoreLive(long bytes) {
    return new Chunk(id, seed, chain, epoch, openUntilMillis, liveBytes + bytes);
  }
}
