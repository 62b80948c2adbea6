package io.flotilla.etcd.socket;

import io.flotilla.etcd.wire.ClusterMessages.AuthenticateRequest;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.KvMessages.CompactionRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseKeepAliveRequest;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Request;
import io.flotilla.port.budget.User;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.RequestListener;
import io.flotilla.traffic.ServedRequest;
import io.flotilla.traffic.ServedRequest.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Reports one call to the node's {@link RequestListener}. Most calls are reported at their end. A call that waits on
 * purpose may last for days, so its requests and responses are reported as they pass. Only the connection's thread uses it.
 */
final class CallReport {
  private final RequestListener listener;
  private final ClientAddress address;
  private long beganNanos = System.nanoTime();
  private Kind kind = Kind.TIMED;
  private String operation = "unknown";
  private List<String> keys = List.of();
  private String user = "";
  /** Only refusals show these two, because a stranger chooses them. */
  private String path = "";
  private String claimedUser = "";
  /** The bytes that are not reported yet. */
  private long requestBytes;
  private long responseBytes;
  private boolean isCounted;
  /** A stream of lease renewals has one that is timed. Those that arrive before its answer only count. */
  private boolean isRenewing;
  private boolean hasEnded;
  private LongSupplier throttledNanos = () -> 0;

  CallReport(RequestListener listener, ClientAddress address) {
    this.listener = listener;
    this.address = address;
  }

  void onPath(String requested) {
    path = requested;
  }

  void onMethod(Method method) {
    operation = method.title();
    if (method.mayWait() || method == Method.DEFRAGMENT || method == Method.MOVE_LEADER) {
      kind = Kind.WAITING;
    }
  }

  void onOpened(LongSupplier waitedNanos) {
    throttledNanos = waitedNanos;
  }

  void onPlainRequest(String path) {
    operation = path;
  }

  void onIdentified(User caller) {
    user = caller instanceof User.Named(String name) ? name : "";
  }

  /** The user that the client is, or has claimed to be in a login. */
  String user() {
    return user.isEmpty() ? claimedUser : user;
  }

  void onReceived(long bytes) {
    requestBytes += bytes;
  }

  void onRequest(Request request) {
    List<String> own = RequestKeys.of(request);
    if (!own.isEmpty()) {
      keys = keys.isEmpty() ? own : List.of(commonFolderOf(keys.getFirst(), own.getFirst()));
    }
    if (request instanceof AuthenticateRequest login) {
      claimedUser = login.name();
    }
    if (request instanceof CompactionRequest compaction && compaction.physical()) {
      kind = Kind.WAITING;
    }
    if (request instanceof LeaseKeepAliveRequest && !isRenewing) {
      isRenewing = true;
      beganNanos = System.nanoTime();
    } else if (kind == Kind.WAITING) {
      send(kind, own, "");
    }
  }

  /** The events of all watchers in a stream count for the prefix that they share. */
  private static String commonFolderOf(String one, String other) {
    int mismatch = Arrays.mismatch(one.toCharArray(), other.toCharArray());
    return mismatch < 0 ? one : one.substring(0, one.lastIndexOf('/', mismatch - 1) + 1);
  }

  void onSent(long bytes) {
    responseBytes += bytes;
    if (isRenewing) {
      isRenewing = false;
      send(Kind.TIMED, keys, Code.OK.name());
    } else if (isCounted) {
      send(Kind.STREAMED, keys, "");
    }
  }

  void onFailed(EtcdError error) {
    if (!hasEnded) {
      maybeReportRefusal(error);
    }
    onEnded(error.code());
  }

  /** Only a missing permission names the key. Otherwise each key of a flood would count as a new refusal. */
  void maybeReportRefusal(EtcdError error) {
    error.refusal().ifPresent(cause -> {
      String key = keys.isEmpty() ? "" : keys.getFirst();
      String request = cause.kind() == Refusal.Kind.PERMISSION && !key.isEmpty() ? path + " " + key : path;
      listener.onRefused((request.isEmpty() ? cause : cause.in(request)).of(ClientPort.ETCD, address, user()));
    });
  }

  /** Only the first end counts. */
  void onEnded(Code code) {
    if (isRenewing) {
      send(Kind.TIMED, keys, code.name());
    } else if (!isCounted) {
      send(kind, keys, code.name());
    }
    hasEnded = true;
  }

  private void send(Kind as, List<String> usedKeys, String status) {
    if (!hasEnded) {
      listener.onServed(new ServedRequest(ClientPort.ETCD, as, operation, usedKeys, user, address, requestBytes,
          responseBytes, status, System.nanoTime() - beganNanos, throttledNanos.getAsLong()));
      isCounted = true;
      requestBytes = 0;
      responseBytes = 0;
    }
  }
}
