package io.flotilla.zookeeper.gateway;

import io.flotilla.port.budget.User;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.RequestListener;
import io.flotilla.traffic.ServedRequest;
import io.flotilla.traffic.ServedRequest.Kind;
import io.flotilla.zookeeper.tree.Answer;
import io.flotilla.zookeeper.wire.Opcode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Reports the requests and refusals of one connection to the node's {@link RequestListener}. */
final class RequestReports {
  /** The type, the flag and the error code before each part of a multi. */
  private static final int MULTI_HEADER_BYTES = 9;
  /** A Java character takes at most three bytes. So a longer path still has enough characters to be shown as cut. */
  private static final int MAX_PATH_BYTES = 3 * (ServedRequest.MAX_KEY_LENGTH + 1);

  private final GatewayContext gateway;
  private final ClientAddress address;
  private final Credentials credentials;
  /** The connection's latest wait for admission, which also delayed the requests behind its batch. */
  private long waitedNanos;
  private long waitEndedNanos;

  RequestReports(GatewayContext gateway, ClientAddress address, Credentials credentials) {
    this.gateway = gateway;
    this.address = address;
    this.credentials = credentials;
  }

  void onHandshakeEnded(long requestBytes, long answerBytes, String status, long receivedNanos) {
    send(Kind.TIMED, "connect", List.of(), requestBytes, answerBytes, status, gateway.nanos() - receivedNanos);
  }

  void onThrottled(long nanos) {
    waitedNanos = nanos;
    waitEndedNanos = gateway.nanos();
  }

  /** A ping waits on purpose, for the next renewal of the sessions. */
  void onEnded(Waiting request, long answerBytes, String status, long nowNanos) {
    Kind kind = request.kind() == Waiting.Kind.PING ? Kind.WAITING : Kind.TIMED;
    send(kind, request.title(), pathsOf(request), request.frameBytes(), answerBytes, status, nowNanos - request.receivedNanos());
  }

  /** The request gets no answer, because its connection has ended. */
  void onDropped(Waiting request, CloseReason reason) {
    onEnded(request, 0, reason.name(), gateway.nanos());
  }

  void onEventSent(Notice notice) {
    send(Kind.STREAMED, "notification", List.of(notice.change().path()), 0, notice.frame().length, "", 0);
  }

  void onRefused(Refusal.Cause cause) {
    gateway.requests.onRefused(cause.of(ClientPort.ZOOKEEPER, address, credentials.claimedUser()));
  }

  /** Reports the refusals among the tree's answers to the first requests of a batch. */
  void onAnswers(List<Waiting> batch, List<Answer> answers) {
    for (int i = 0; i < answers.size(); i++) {
      Optional<Refusal.Cause> cause = RequestRefusals.of(batch.get(i), answers.get(i));
      if (cause.isPresent()) {
        onRefused(cause.get());
      }
    }
  }

  /** Only decoding finds the later parts of a multi. */
  private static List<String> pathsOf(Waiting request) {
    int opcode = request.operation().opcode();
    boolean hasParts = opcode == Opcode.MULTI.number() || opcode == Opcode.MULTI_READ.number();
    return hasParts ? request.pathsOfParts() : List.of(pathOf(request));
  }

  /** Of a multi, the first path. Empty if the request has none, or was not decoded. */
  static String pathOf(Waiting request) {
    Optional<Opcode> opcode = Opcode.of(request.operation().opcode());
    boolean reachesTree = opcode.isPresent() && request.kind() != Waiting.Kind.LOCAL;
    return reachesTree ? pathOf(opcode.get(), request.operation().body()) : "";
  }

  /** Decoding the whole request again would copy its data. */
  private static String pathOf(Opcode opcode, byte[] body) {
    return switch (opcode) {
      case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, EXISTS, GET_DATA, SET_DATA, GET_ACL, SET_ACL,
          GET_CHILDREN, GET_CHILDREN2, GET_ALL_CHILDREN_NUMBER, GET_EPHEMERALS, SYNC, CHECK, ADD_WATCH, CHECK_WATCHES,
          REMOVE_WATCHES -> textAt(body, 0);
      case MULTI, MULTI_READ -> textAt(body, MULTI_HEADER_BYTES);
      case PING, AUTH, SASL, RECONFIG, SET_WATCHES, SET_WATCHES2, WHO_AM_I, CLOSE_SESSION -> "";
    };
  }

  private static String textAt(byte[] body, int offset) {
    int start = offset + Integer.BYTES;
    if (start > body.length) {
      return "";
    }
    long statedBytes = ByteBuffer.wrap(body).getInt(offset);
    int length = Math.clamp(statedBytes, 0, Math.min(body.length - start, MAX_PATH_BYTES));
    return new String(body, start, length, StandardCharsets.UTF_8);
  }

  private void send(Kind kind, String operation, List<String> paths, long requestBytes, long answerBytes, String status,
      long durationNanos) {
    String user = credentials.user() instanceof User.Named(String name) ? name : "";
    long throttledNanos = waitedNanos == 0 ? 0 : Math.clamp(durationNanos - (gateway.nanos() - waitEndedNanos), 0, waitedNanos);
    gateway.requests.onServed(new ServedRequest(ClientPort.ZOOKEEPER, kind, operation, paths, user, address, requestBytes,
        answerBytes, status, durationNanos, throttledNanos));
  }
}
