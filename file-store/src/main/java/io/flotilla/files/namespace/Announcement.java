package io.flotilla.files.namespace;

/** What a node says about itself. {@code capacityBytes} is the size of its disk. */
public record Announcement(ChunkPort port, long capacityBytes, boolean isFull) {

  public String node() {
    return port.node();
  }
}
