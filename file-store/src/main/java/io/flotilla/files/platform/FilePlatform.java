package io.flotilla.files.platform;

import java.time.InstantSource;

/**
 * The machine of one start of a node.
 *
 * @param wallClock only for the times that clients and operators see, and for the interval of scrubbing
 * @param secret for the chunk port; new at each start
 */
public record FilePlatform(Threads threads, ChunkDisk disk, ChunkNetwork network, InstantSource wallClock, String secret) {
  public FilePlatform withDisk(ChunkDisk other) {
    return new FilePlatform(threads, other, network, wallClock, secret);
  }
}
