package io.flotilla.http.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.http.Call;
import io.flotilla.http.Caller;
import io.flotilla.http.Keys;
import io.flotilla.http.RequiredPermission;
import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The permissions that requests to the store need beyond their route's. Each method answers 403 if one is missing. */
final class StoreAccess {
  private StoreAccess() {}

  /** The path's parameter that is a key, or the name of a lock. The caller must be allowed to use it. */
  static Key keyOf(Call call, String parameter) {
    return permitted(call, parameter, Keys.of(parameter, call.bytes(parameter)));
  }

  /** Refuses the request unless the caller may read the key, or write it if the method is not GET. */
  static Key permitted(Call call, String place, Key key) {
    String text = key.toString();
    call.request().report().onKey(text);
    call.caller().checkKey(place, text, !call.isRead());
    return key;
  }

  /** A lease needs the permission for its whole unit. So revoking it deletes only keys that the name could delete anyway. */
  static void checkLifetime(Caller caller, String place, Key key, Lifetime lifetime) {
    if (lifetime instanceof Lifetime.Limited) {
      caller.checkKey(place, key.unit().toString(), true);
    }
    if (lifetime instanceof Lifetime.Leased(var lease)) {
      checkOwner(caller, place, lease);
    }
  }

  /** Lease ids are not secret. Without this check, a name could end the locks of another one, or keep a dead holder's lock forever. */
  static void checkOwner(Caller caller, String place, LeaseId lease) {
    if (!lease.owner().equals(caller.name())) {
      caller.check(place + " belongs to another user", RequiredPermission.ADMIN);
    }
  }

  /** The cursor needs no check, because the store refuses one that is outside the scan's range. */
  static void checkScan(Caller caller, KvRequest.Scan scan) {
    KeyRange prefix = KeyRange.prefix(text(scan.prefix()));
    caller.checkRange("query", prefix.intersect(new KeyRange(text(scan.firstKeyOfAll()), scan.end().map(StoreAccess::text).orElse(""))).orElse(prefix));
  }

  private static String text(byte[] utf8) {
    return new String(utf8, StandardCharsets.UTF_8);
  }

  /** {@code then} is the name of the first branch in the body. */
  static void checkBatch(Caller caller, KvRequest.Batch batch, String then) {
    if (caller.permissions().admin()) {
      return;
    }
    for (int i = 0; i < batch.checks().size(); i++) {
      Check check = batch.checks().get(i);
      caller.checkRange("body at /if/" + i, check instanceof Check.RangeIs checked ? checked.range() : KeyRange.only(check.key().toString()));
    }
    checkBranch(caller, then, batch.operations());
    checkBranch(caller, "else", batch.otherwise().orElse(List.of()));
  }

  private static void checkBranch(Caller caller, String branch, List<KvRequest.Operation> operations) {
    for (int i = 0; i < operations.size(); i++) {
      checkOperation(caller, "body at /" + branch + "/" + i, operations.get(i));
    }
  }

  static void checkOperation(Caller caller, String place, KvRequest.Operation operation) {
    caller.checkKey(place, operation.key().toString(), operation instanceof KvRequest.Write);
    if (operation instanceof KvRequest.Put put) {
      checkLifetime(caller, place, put.key(), put.lifetime());
    }
  }
}
