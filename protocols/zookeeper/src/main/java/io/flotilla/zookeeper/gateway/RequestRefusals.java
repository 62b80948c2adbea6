package io.flotilla.zookeeper.gateway;

import static io.flotilla.traffic.Refusal.Kind.LIMIT;
import static io.flotilla.traffic.Refusal.Kind.PERMISSION;
import static io.flotilla.traffic.Refusal.Kind.UNSUPPORTED;

import io.flotilla.traffic.Refusal;
import io.flotilla.zookeeper.tree.Answer;
import io.flotilla.zookeeper.tree.Multis;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Opcode;
import java.util.List;
import java.util.Optional;

/** Finds the refusals among the errors of requests. An error such as {@code NoNode} is an ordinary result. */
final class RequestRefusals {
  /** A part of a {@code multi} can have these. */
  private static final List<ErrorCode> OF_PARTS = List.of(ErrorCode.NO_AUTH, ErrorCode.INVALID_ACL, ErrorCode.QUOTA_EXCEEDED);

  private RequestRefusals() {}

  /** For a request that the parser has refused with this code. */
  static Refusal.Cause ofUnserved(Waiting request, ErrorCode code) {
    if (code == ErrorCode.UNIMPLEMENTED) {
      return new Refusal.Cause(UNSUPPORTED, "the opcode %s is not supported".formatted(request.operation().opcode()));
    }
    if (code == ErrorCode.RECONFIG_DISABLED) {
      return new Refusal.Cause(UNSUPPORTED, "reconfig is not supported; to change the membership, use: flotilla nodes");
    }
    return new Refusal.Cause(UNSUPPORTED, "a request of the type %s cannot be decoded".formatted(request.title()));
  }

  /** For an answer of the tree. Of a {@code multi} or {@code multiRead}, only the first refused part counts. */
  static Optional<Refusal.Cause> of(Waiting request, Answer answer) {
    if (answer.error() == ErrorCode.MARSHALLING_ERROR) {
      return Optional.of(ofLargeAnswer(request));
    }
    if (OF_PARTS.contains(answer.error())) {
      return Optional.of(ofCode(answer.error(), request.title() + " of " + RequestReports.pathOf(request)));
    }
    int opcode = request.operation().opcode();
    boolean hasParts = opcode == Opcode.MULTI.number() || opcode == Opcode.MULTI_READ.number();
    if (!hasParts || answer.error() != ErrorCode.OK) {
      return Optional.empty();
    }
    return Multis.firstFailure(answer.body(), OF_PARTS)
        .map(failure -> ofCode(failure.code(), request.title() + " of " + request.pathsOfParts().get(failure.part())));
  }

  private static Refusal.Cause ofLargeAnswer(Waiting request) {
    String reason = "the response to %s of %s is too large".formatted(request.title(), RequestReports.pathOf(request));
    return request.kind().isWrite()
        ? new Refusal.Cause(LIMIT, reason + ", so the request was not applied", RefusalCauses.MAX_FRAME_SIZE)
        : new Refusal.Cause(LIMIT, reason + "; it may also take at most 1/32 of the replica's heap", RefusalCauses.MAX_BYTES_IN_FLIGHT);
  }

  private static Refusal.Cause ofCode(ErrorCode code, String call) {
    if (code == ErrorCode.NO_AUTH) {
      return new Refusal.Cause(PERMISSION, "an ACL does not allow " + call);
    }
    if (code == ErrorCode.QUOTA_EXCEEDED) {
      return new Refusal.Cause(LIMIT, "a hard limit of setquota does not allow " + call, "flotilla.zookeeper.enforce-quotas");
    }
    return new Refusal.Cause(UNSUPPORTED, ("the ACL in %s is empty, malformed or too large, has an unsupported scheme, "
        + "or has the scheme auth although the client has no identity").formatted(call));
  }
}
