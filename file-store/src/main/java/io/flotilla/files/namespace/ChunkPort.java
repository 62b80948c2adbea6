package io.flotilla.files.namespace;

/** Where a node serves its chunks. Each connection begins with the secret, which is new at each start of the node. */
public record ChunkPort(String node, String host, int port, String secret) {

  @Override
  public String toString() {
    return "%s at %s:%d".formatted(node, host, port);
  }
}
