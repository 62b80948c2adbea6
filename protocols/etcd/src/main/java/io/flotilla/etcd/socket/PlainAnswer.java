package io.flotilla.etcd.socket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.etcd.wire.Code;

/** The whole response to a request that is not a call. */
record PlainAnswer(Code code, String contentType, byte[] body) {
  PlainAnswer(Code code, String contentType, String body) {
    this(code, contentType, body.getBytes(UTF_8));
  }
}
