package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Opcode;
import java.util.ArrayList;
import java.util.List;

/**
 * The frames for a client, in order. They leave only if a confirmed renewal was sent less than a third of the timeout ago. A client
 * gives up after two thirds of the timeout without a frame. So it doubts its locks before its session can end, even at a node that
 * is cut off from the leader.
 */
final class Outbox {
  private record Answered(Waiting request, ErrorCode code, int answerBytes) {}

  private final GatewayContext gateway;
  private final ClientSocket socket;
  private final RequestReports reports;
  private final long thirdOfTimeoutNanos;
  private List<byte[]> frames = new ArrayList<>();
  private List<Answered> answered = new ArrayList<>();
  private List<Notice> notices = new ArrayList<>();
  private long heldBytes;
  private long noticeBytes;
  private int answeredFrames;
  private long answeredBytes;
  private long renewalSentNanos;

  /** {@code renewalSentNanos} is when the command that gave the session to this connection was sent. */
  Outbox(GatewayContext gateway, ClientSocket socket, RequestReports reports, long timeoutNanos, long renewalSentNanos) {
    this.gateway = gateway;
    this.socket = socket;
    this.reports = reports;
    this.renewalSentNanos = renewalSentNanos;
    thirdOfTimeoutNanos = timeoutNanos / 3;
  }

  void addEvent(Notice notice) {
    addFrame(notice.frame());
    notices.add(notice);
    noticeBytes += notice.frame().length;
    gateway.eventMemory.hold(notice);
  }

  void addFrame(byte[] frame) {
    frames.add(frame);
    heldBytes += frame.length;
  }

  void addAnswer(byte[] frame, Waiting request, ErrorCode code) {
    addAnswer(frame, request.frameBytes());
    answered.add(new Answered(request, code, frame.length));
  }

  void addAnswer(byte[] frame, int requestBytes) {
    addFrame(frame);
    answeredFrames++;
    answeredBytes += requestBytes;
  }

  void onRenewed(long sentNanos) {
    renewalSentNanos = sentNanos;
  }

  /** Since the last confirmed renewal was sent. */
  long nanosSinceRenewal() {
    return gateway.nanos() - renewalSentNanos;
  }

  boolean isSessionSurelyAlive() {
    return nanosSinceRenewal() < thirdOfTimeoutNanos;
  }

  void maybeFlush() {
    if (!frames.isEmpty() && isSessionSurelyAlive()) {
      flush();
    }
  }

  /** Only the last frames of a connection may leave without a renewal, because the client then sees the socket close. */
  void flush() {
    socket.send(List.copyOf(frames), answeredFrames, answeredBytes);
    long nowNanos = gateway.nanos();
    for (Answered each : answered) {
      Waiting request = each.request;
      reports.onEnded(request, each.answerBytes, each.code.name(), nowNanos);
      Opcode.of(request.operation().opcode()).ifPresent(opcode -> gateway.events.answered(opcode, nowNanos - request.receivedNanos()));
    }
    notices.forEach(reports::onEventSent);
    clear();
  }

  void dropAll(CloseReason reason) {
    answered.forEach(each -> reports.onDropped(each.request, reason));
    clear();
  }

  /** Takes new lists, because those of an idle connection must not keep the capacity of its largest burst. */
  private void clear() {
    notices.forEach(gateway.eventMemory::release);
    frames = new ArrayList<>();
    answered = new ArrayList<>();
    notices = new ArrayList<>();
    heldBytes = 0;
    noticeBytes = 0;
    answeredFrames = 0;
    answeredBytes = 0;
  }

  long eventBytes() {
    return noticeBytes;
  }

  long answerBytes() {
    return heldBytes - noticeBytes;
  }

  long takenBytes() {
    return socket.takenBytes();
  }

  /** Here and in the socket. */
  long unsentBytes() {
    return heldBytes + socket.unsentBytes();
  }
}
