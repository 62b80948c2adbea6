package io.flotilla.etcd.wire;

/** The first field of each response. */
public record ResponseHeader(@Field(1) long clusterId, @Field(2) long memberId, @Field(3) long revision,
    @Field(4) long raftTerm) {}
