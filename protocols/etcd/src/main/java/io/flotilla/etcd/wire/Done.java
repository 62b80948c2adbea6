package io.flotilla.etcd.wire;

import java.util.Optional;

/** A response that has only its header. */
public record Done(@Field(1) Optional<ResponseHeader> header) {}
