/**
 * The messages of etcd's API, and their two encodings. {@link io.flotilla.etcd.wire.Method} lists the calls, and
 * {@link io.flotilla.etcd.wire.Request} their requests.
 *
 * <p>A message is a record whose components have a {@code Field} number. {@code Protobuf} encodes and decodes any such
 * record. {@code JsonInput} and {@code JsonOutput} translate between JSON and Protobuf's bytes, so the rest of the
 * service knows only one encoding.
 */
package io.flotilla.etcd.wire;
