package io.flotilla.etcd.socket;

import io.flotilla.etcd.wire.ClusterMessages.AlarmRequest;
import io.flotilla.etcd.wire.ClusterMessages.AuthStatusRequest;
import io.flotilla.etcd.wire.ClusterMessages.AuthenticateRequest;
import io.flotilla.etcd.wire.ClusterMessages.DefragmentRequest;
import io.flotilla.etcd.wire.ClusterMessages.HashKvRequest;
import io.flotilla.etcd.wire.ClusterMessages.MemberListRequest;
import io.flotilla.etcd.wire.ClusterMessages.MoveLeaderRequest;
import io.flotilla.etcd.wire.ClusterMessages.SnapshotRequest;
import io.flotilla.etcd.wire.ClusterMessages.StatusRequest;
import io.flotilla.etcd.wire.HealthMessages.HealthCheckRequest;
import io.flotilla.etcd.wire.KvMessages.CompactionRequest;
import io.flotilla.etcd.wire.KvMessages.DeleteRangeRequest;
import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.RequestOp;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseGrantRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseKeepAliveRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseLeasesRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseRevokeRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseTimeToLiveRequest;
import io.flotilla.etcd.wire.LockMessages.CampaignRequest;
import io.flotilla.etcd.wire.LockMessages.LeaderKey;
import io.flotilla.etcd.wire.LockMessages.LeaderRequest;
import io.flotilla.etcd.wire.LockMessages.LockRequest;
import io.flotilla.etcd.wire.LockMessages.ObserveRequest;
import io.flotilla.etcd.wire.LockMessages.ProclaimRequest;
import io.flotilla.etcd.wire.LockMessages.ResignRequest;
import io.flotilla.etcd.wire.LockMessages.UnlockRequest;
import io.flotilla.etcd.wire.Request;
import io.flotilla.etcd.wire.WatchMessages.WatchCreateRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchRequest;
import io.flotilla.text.RawText;
import io.flotilla.traffic.ServedRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Finds the keys of a request. */
final class RequestKeys {
  /** A Java character takes at most three bytes. So a longer key still has enough characters to be shown as cut. */
  private static final int MAX_BYTES = 3 * (ServedRequest.MAX_KEY_LENGTH + 1);
  private static final byte[] NONE = {};

  private RequestKeys() {}

  /** A transaction has those of its comparisons and of both its branches. */
  static List<String> of(Request request) {
    List<String> keys = new ArrayList<>(1);
    addTo(keys, request);
    return keys;
  }

  private static void addTo(List<String> keys, Request request) {
    if (request instanceof TxnRequest txn) {
      txn.compare().forEach(comparison -> addTo(keys, comparison.key()));
      txn.success().forEach(operation -> addTo(keys, operation));
      txn.failure().forEach(operation -> addTo(keys, operation));
    } else {
      addTo(keys, bytesOf(request));
    }
  }

  private static void addTo(List<String> keys, RequestOp operation) {
    operation.requestRange().ifPresent(range -> addTo(keys, range));
    operation.requestPut().ifPresent(put -> addTo(keys, put));
    operation.requestDeleteRange().ifPresent(deletion -> addTo(keys, deletion));
    operation.requestTxn().ifPresent(nested -> addTo(keys, nested));
  }

  private static void addTo(List<String> keys, byte[] key) {
    if (key.length > 0) {
      keys.add(textOf(key));
    }
  }

  private static String textOf(byte[] whole) {
    byte[] key = whole.length > MAX_BYTES ? Arrays.copyOf(whole, MAX_BYTES) : whole;
    String text = new String(key, StandardCharsets.UTF_8); // This is several times faster than RawText.
    return text.indexOf('\uFFFD') < 0 ? text : RawText.of(key);
  }

  private static byte[] bytesOf(Request request) {
    return switch (request) {
      case RangeRequest range          -> range.key();
      case PutRequest put              -> put.key();
      case DeleteRangeRequest deletion -> deletion.key();
      case WatchRequest watch          -> watch.createRequest().map(WatchCreateRequest::key).orElse(NONE);
      case LockRequest lock            -> lock.name();
      case UnlockRequest unlock        -> unlock.key();
      case CampaignRequest campaign    -> campaign.name();
      case ProclaimRequest proclaim    -> proclaim.leader().map(LeaderKey::name).orElse(NONE);
      case ResignRequest resign        -> resign.leader().map(LeaderKey::name).orElse(NONE);
      case LeaderRequest leader        -> leader.name();
      case ObserveRequest observe      -> observe.name();
      case TxnRequest _, CompactionRequest _, LeaseGrantRequest _, LeaseRevokeRequest _, LeaseKeepAliveRequest _,
          LeaseTimeToLiveRequest _, LeaseLeasesRequest _, MemberListRequest _, StatusRequest _, AlarmRequest _,
          DefragmentRequest _, AuthenticateRequest _, AuthStatusRequest _, SnapshotRequest _, MoveLeaderRequest _,
          HashKvRequest _, HealthCheckRequest _ -> NONE;
    };
  }
}
