package io.flotilla.etcd.wire;

/** A request whose fields do not matter. */
public record Empty() {}
