package io.flotilla.etcd.wire;

/** One version of a key. That of a deletion has only the key and {@code modRevision}. */
public record KeyValue(@Field(1) byte[] key, @Field(2) long createRevision, @Field(3) long modRevision,
    @Field(4) long version, @Field(VALUE) byte[] value, @Field(6) long lease) {
  public static final int VALUE = 5;
}
