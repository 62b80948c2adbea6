import module java.base;

/** A write, or a read if the value is empty. The same bytes are the message to the leader and the entry in the log. */
record JRaftRequest(String key, byte[] value) {
  byte[] encode() {
    return ByteBuffer.allocate(1 + key.length() + value.length).put((byte) key.length()).put(Store.bytes(key)).put(value).array();
  }

  static JRaftRequest decode(ByteBuffer encoded) {
    byte[] key = new byte[encoded.get()];
    byte[] value = new byte[encoded.remaining() - key.length];
    encoded.get(key).get(value);
    return new JRaftRequest(new String(key, StandardCharsets.US_ASCII), value);
  }
}
