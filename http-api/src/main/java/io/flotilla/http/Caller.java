package io.flotilla.http;

import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.mapreduce.job.JobSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The sender of a request. Each {@code checkX} method answers 403 if a permission is missing. Its message names the refused part, {@code place}.
 *
 * @param name empty without access control
 * @param tokenId empty unless a token has proved the name
 * @param latest looks the credential up again, for requests that last
 */
record Caller(String name, String tokenId, Permissions permissions, Supplier<Optional<Caller>> latest) {
  static final Caller UNCHECKED = new Caller("", "", Permissions.ALL, () -> Optional.of(Caller.UNCHECKED));
  static final Caller STRANGER = new Caller("", "", Permissions.NONE, Optional::empty);

  /** The coordinator's node matches the inputs of a job. More of these could keep it busy for hours. */
  private static final int MAX_INPUTS = 100;
  private static final int MAX_WILDCARDS = 3;
  private static final int MAX_COMMAS = 20;

  void check(String place, Need need) {
    if (!need.isMetBy(permissions)) {
      throw forbidden(place, need.name().toLowerCase(Locale.ROOT));
    }
  }

  void checkKey(String place, String key, boolean writes) {
    if (!(writes ? permissions.mayWrite(key) : permissions.mayRead(key))) {
      throw forbidden(place, "%s for '%s'".formatted(writes ? "write" : "read", key));
    }
  }

  /** A lease needs the permission for its whole unit. So revoking it deletes only keys that the name could delete anyway. */
  void checkLifetime(String place, Key key, Lifetime lifetime) {
    if (lifetime instanceof Lifetime.Limited) {
      checkKey(place, key.unit().toString(), true);
    }
    if (lifetime instanceof Lifetime.Leased(var lease)) {
      checkOwner(place, lease);
    }
  }

  /** Lease ids are not secret. Without this check, a name could end the locks of another one, or keep a dead holder's lock forever. */
  void checkOwner(String place, LeaseId lease) {
    if (!lease.owner().equals(name)) {
      check(place + " belongs to another name", Need.ADMIN);
    }
  }

  void checkRange(String place, KeyRange range) {
    if (!permissions.mayRead(range)) {
      throw forbidden(place, "read for all keys in " + range);
    }
  }

  boolean mayStillRead(KeyRange range) {
    return latest.get().filter(now -> now.permissions.mayRead(range)).isPresent();
  }

  /** The cursor needs no check, because the store refuses one that is outside the scan's range. */
  void checkScan(KvRequest.Scan scan) {
    KeyRange prefix = KeyRange.prefix(text(scan.prefix()));
    checkRange("query", prefix.intersect(new KeyRange(text(scan.firstKeyOfAll()), scan.end().map(Caller::text).orElse(""))).orElse(prefix));
  }

  private static String text(byte[] utf8) {
    return new String(utf8, StandardCharsets.UTF_8);
  }

  /** {@code then} is the name of the first branch in the body. */
  void checkBatch(KvRequest.Batch batch, String then) {
    if (permissions.admin()) {
      return;
    }
    for (int i = 0; i < batch.checks().size(); i++) {
      Check check = batch.checks().get(i);
      checkRange("body at /if/" + i, check instanceof Check.RangeIs checked ? checked.range() : KeyRange.only(check.key().toString()));
    }
    checkBranch(then, batch.operations());
    checkBranch("else", batch.otherwise().orElse(List.of()));
  }

  private void checkBranch(String branch, List<KvRequest.Operation> operations) {
    for (int i = 0; i < operations.size(); i++) {
      String place = "body at /" + branch + "/" + i;
      checkKey(place, operations.get(i).key().toString(), operations.get(i) instanceof KvRequest.Write);
      if (operations.get(i) instanceof KvRequest.Put put) {
        checkLifetime(place, put.key(), put.lifetime());
      }
    }
  }

  /** The code in a jar can read all files of the node. */
  void checkJob(JobSpec job, List<Path> folders) {
    job.jar().ifPresent(_ -> check("jar", Need.ADMIN));
    if (job.input().size() > MAX_INPUTS || job.input().stream().anyMatch(input -> count(input, "*{") > MAX_WILDCARDS || count(input, ",") > MAX_COMMAS)) {
      check("over %d inputs, or one with over %d of * and { or over %d commas".formatted(MAX_INPUTS, MAX_WILDCARDS, MAX_COMMAS), Need.ADMIN);
    }
    job.input().forEach(input -> checkJobData("input", input, false, folders));
    checkJobData("output", job.output(), true, folders);
  }

  private static long count(String text, String characters) {
    return text.chars().filter(character -> characters.indexOf(character) >= 0).count();
  }

  void checkJobData(String place, String data, boolean writes, List<Path> folders) {
    if (data.startsWith(JobSpec.STORE)) {
      checkKey(place, data.substring(JobSpec.STORE.length()), writes);
    } else if (data.contains("..") || folders.stream().noneMatch(Path.of(data)::startsWith)) {
      check("%s '%s' contains '..' or is not within flotilla.mapreduce.folders".formatted(place, data), Need.ADMIN);
    }
  }

  /** Each name has its own sessions. Otherwise a client could fetch the stored replies of another. */
  UUID sessionOf(UUID chosen) {
    return name.isEmpty() ? chosen : UUID.nameUUIDFromBytes((chosen + name).getBytes(StandardCharsets.UTF_8));
  }

  private RefusedException forbidden(String place, String permission) {
    return Problem.of(Problem.Kind.FORBIDDEN, "%s: %s lacks the permission %s".formatted(place, name, permission)).refused();
  }
}
