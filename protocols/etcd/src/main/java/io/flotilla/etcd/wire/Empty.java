package io.flotilla.etcd.wire;

/** A message whose fields do not matter. */
public record Empty() {}
