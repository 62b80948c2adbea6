package io.flotilla.client;

import io.flotilla.client.internal.Answer;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Transport;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The calls of {@link Registers} with futures, which behave like those of {@link AsyncFlotilla}. Thread-safe. */
public final class AsyncRegisters {
  private static final String PATH = "/v1/registers";
  private static final int NOT_FOUND = 404;
  private static final int MAX_NAME_BYTES = 256;

  private final Transport transport;

  AsyncRegisters(Transport transport) {
    this.transport = transport;
  }

  /** See {@link Registers#get}. */
  public CompletableFuture<Optional<Register>> get(String name) {
    return send(Request.read("register.get", subject("get", name), message("GET", name), answer -> registerIn(answer, name))
        .expecting(NOT_FOUND));
  }

  private static Optional<Register> registerIn(Answer answer, String name) {
    return answer.status() == NOT_FOUND ? Optional.empty()
        : Optional.of(new Register(name, answer.body().bytes("content"), answer.body().number("version")));
  }

  /** See {@link Registers#put(String, byte[])}. */
  public CompletableFuture<Long> put(String name, byte[] value) {
    return sendPut(name, message("PUT", name), value);
  }

  /** See {@link Registers#put(String, String)}. */
  public CompletableFuture<Long> put(String name, String text) {
    return put(name, text.getBytes(StandardCharsets.UTF_8));
  }

  /** See {@link Registers#putIfVersion(String, byte[], long)}. */
  public CompletableFuture<Long> putIfVersion(String name, byte[] value, long version) {
    return sendPut(name, ifVersion(message("PUT", name), version), value);
  }

  /** See {@link Registers#putIfVersion(String, String, long)}. */
  public CompletableFuture<Long> putIfVersion(String name, String text, long version) {
    return putIfVersion(name, text.getBytes(StandardCharsets.UTF_8), version);
  }

  private CompletableFuture<Long> sendPut(String name, Message put, byte[] value) {
    return send(Request.writeOnce("register.put", subject("put", name), put.withBody(value.clone()),
        answer -> answer.body().number("version")));
  }

  /** See {@link Registers#delete}. */
  public CompletableFuture<Boolean> delete(String name) {
    return sendDelete(name, message("DELETE", name));
  }

  /** See {@link Registers#deleteIfVersion}. */
  public CompletableFuture<Boolean> deleteIfVersion(String name, long version) {
    return sendDelete(name, ifVersion(message("DELETE", name), version));
  }

  private CompletableFuture<Boolean> sendDelete(String name, Message delete) {
    return send(Request.writeOnce("register.delete", subject("delete", name), delete, answer -> answer.body().bool("deleted")));
  }

  /** See {@link Registers#list}. */
  public CompletableFuture<List<String>> list() {
    return send(Request.read("register.list", "list the registers", Message.of("GET", PATH),
        answer -> answer.body().strings("names")));
  }

  private static String subject(String verb, String name) {
    return verb + " the register '" + name + "'";
  }

  private static Message message(String method, String name) {
    int bytes = name.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > MAX_NAME_BYTES) {
      throw new IllegalArgumentException("a register's name must have 1 to " + MAX_NAME_BYTES + " bytes of UTF-8, not " + bytes);
    }
    return Message.of(method, PATH).withSegment(Keys.checked(name));
  }

  private static Message ifVersion(Message write, long version) {
    if (version < 0) {
      throw new IllegalArgumentException("version = " + version + ": must not be negative");
    }
    return write.withParameter("version", version);
  }

  private <T> CompletableFuture<T> send(Request<T> request) {
    return UserFuture.of(transport, transport.send(request));
  }
}
