package io.flotilla.http.store;

import static io.flotilla.http.Answers.json;
import static io.flotilla.http.Answers.problem;

import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.http.Answers;
import io.flotilla.http.Content;
import io.flotilla.http.Durations;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Json;
import io.flotilla.http.Problem;
import io.flotilla.http.Problem.Kind;
import io.flotilla.http.ReadAnswers;
import io.flotilla.http.Response;
import io.flotilla.kv.Decimal;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Maps the store's replies to status codes and JSON. */
final class StoreAnswers {
  private StoreAnswers() {}

  /** The response to one key-value operation. */
  static Response of(KvReply reply) {
    return switch (reply) {
      case KvReply.Written written -> tagged(written.revision(), written(written, ""));
      case KvReply.Deleted deleted -> json(deleted);
      case KvReply.Found found -> found(found);
      case KvReply.Scanned scanned -> json(scanned);
      case KvReply.Listed listed -> json(listed);
      case KvReply.BatchApplied applied -> numbers(batch(applied, List.of()));
      case KvReply.OfCoordination coordination -> ofCoordination(coordination);
      case KvReply.NotFound _ -> problem(Problem.of(Kind.NOT_FOUND, "the key does not exist"));
      case KvReply.ConditionFailed failed -> problem(conditionFailed(failed));
      case KvReply.Invalid(var detail) -> problem(Problem.badRequest(detail));
      case KvReply.TooLarge(var sizeBytes, var maxBytes) -> problem(Problem.of(Kind.TOO_LARGE,
          "value: %d bytes, but at most %d are allowed".formatted(sizeBytes, maxBytes)).dueToLimit(HttpSettings.MAX_VALUE_SIZE));
      case KvReply.Failed _ -> problem(Problem.of(Kind.INTERNAL_ERROR,
          "the store failed on this request and did not apply it; the logs of the key's nodes state the cause"));
      case KvReply.SequenceSuperseded(var latest) -> problem(Problem.superseded(
          "header Flotilla-Sequence: must be at least %d, the session's latest number".formatted(latest))
          .with(Map.of("latestSequence", latest)));
      case KvReply.Unavailable(var reason, var retryAfter) -> problem(unavailable(reason, retryAfter));
      case KvReply.OutcomeUnknown _ -> problem(Problem.outcomeUnknown(
          "the outcome is not known, after a timeout, or because a key is locked (see /v1/transactions) or a group is full; "
              + "it is safe to retry only if the request had Flotilla-Session and Flotilla-Sequence, and with the same values"));
    };
  }

  private static Response ofCoordination(KvReply.OfCoordination reply) {
    return switch (reply) {
      case KvReply.Granted(var lease, var ttl) -> json(new CoordinationJson.Granted(lease, Durations.format(ttl)));
      case KvReply.Ended ended -> json(ended);
      case KvReply.LeaseState lease -> json(CoordinationJson.of(lease));
      case KvReply.Held(var lease, var token) -> json(new CoordinationJson.Held(token, lease));
      case KvReply.Queued(var lease, var ahead, _) -> json(new CoordinationJson.Queued(ahead, lease)).withStatus(202);
      case KvReply.LockState lock -> json(CoordinationJson.of(lock));
      case KvReply.LocksScanned(var items, var cursor) -> json(new CoordinationJson.Locks(items.stream().map(CoordinationJson::of).toList(), cursor));
      case KvReply.CheckFailed(var index, var version, var revision) -> problem(
          Problem.of(Kind.PRECONDITION_FAILED, "the check at /if/%d does not hold".formatted(index))
              .with(version == 0 ? Map.of("failedCheck", index) : new TreeMap<>(Map.of("failedCheck", index, "version", version, "revision", revision))));
      case KvReply.NoLease _ -> problem(Problem.of(Kind.NOT_FOUND, "the lease has ended, or never existed"));
      case KvReply.Taken _ -> problem(Problem.of(Kind.CONFLICT, "the lock has no free permit"));
      case KvReply.Conflict(var detail) -> problem(Problem.of(Kind.CONFLICT, detail));
      case KvReply.HistoryLost(var oldest, var latest) -> problem(Problem.of(Kind.GONE,
          "the id is outside the history, which has the revisions %d to %d; get a new id, and then read the keys again".formatted(oldest, latest))
          .with(Map.of("oldest", oldest)));
      case KvReply.Renewed _, KvReply.AtRevision _ -> throw new IllegalStateException("only the node's client uses this reply: " + reply);
    };
  }

  static Response ofGrant(KvReply reply) {
    return reply instanceof KvReply.Granted granted ? of(reply).withStatus(201).withHeader("Location", "/v1/leases/" + granted.lease()) : of(reply);
  }

  /** The response to an append, which also contains the new length. */
  static Response ofAppend(KvReply reply) {
    return reply instanceof KvReply.Written written
        ? tagged(written.revision(), written(written, ",\"length\":" + written.lengthBytes()))
        : of(reply);
  }

  static Response ofAdd(KvRequest.Add add, KvReply reply) {
    return switch (reply) {
      case KvReply.Found found -> tagged(found.revision(), added(found));
      case KvReply.ConditionFailed failed ->
          problem(PassedBound.of(new KvRequest.Batch(List.of(add)), failed).orElseGet(() -> conditionFailed(failed)));
      default -> of(reply);
    };
  }

  /** The response to a batch. If a condition failed, it also names the operation. */
  static Response ofBatch(KvRequest.Batch batch, KvReply reply, ShardMap shards) {
    if (reply instanceof KvReply.Invalid(var detail)) {
      Optional<String> border = batch.checkedRanges().stream().flatMap(range -> shards.shardsOf(range).stream().skip(1))
          .map(Shard::start).findFirst();
      return problem(Problem.badRequest(detail).with(border.isEmpty() ? Map.of() : Map.of("border", border.get())));
    }
    if (reply instanceof KvReply.BatchApplied applied) {
      return numbers(batch(applied, applied.checksHeld() ? batch.operations() : batch.otherwise().orElse(List.of())));
    }
    if (reply instanceof KvReply.ConditionFailed failed) {
      Problem problem = PassedBound.of(batch, failed).orElseGet(() -> conditionFailed(failed));
      Map<String, Object> members = new LinkedHashMap<>(problem.members());
      members.put("failedOp", failed.failedWrite());
      return problem(problem.with(members));
    }
    return of(reply);
  }

  /** The response to a read. Throws a {@link RefusedException} (503) if the budget has no room for it. */
  static Response ofRead(KvReply reply, ReadAnswers reads) {
    return reads.within(bytes(reply), () -> of(reply));
  }

  /** The memory that a reply needs. A page of a scan is in memory twice: as values, and as JSON, where base64 makes it a third longer. */
  static long bytes(KvReply reply) {
    return switch (reply) {
      case KvReply.Found found -> found.value().length;
      case KvReply.Scanned scanned -> {
        long bytes = 0;
        for (KvReply.Item item : scanned.items()) {
          bytes += item.key().utf8().length + item.value().length;
        }
        yield bytes * 7 / 3;
      }
      default -> 0;
    };
  }

  // Replies to writes are frequent and need no escaping, so they are built as strings, which is faster than a JSON generator.

  private static Response numbers(String json) {
    return Answers.ofBytes(json.getBytes(StandardCharsets.US_ASCII));
  }

  private static String written(KvReply.Written written, String more) {
    return "{\"version\":" + written.version() + revision(written.revision()) + more
        + written.newLease().map(lease -> ",\"lease\":\"" + lease + '"').orElse("") + '}';
  }

  private static String added(KvReply.Found found) {
    return "{\"value\":" + found.number() + ",\"version\":" + found.version() + revision(found.revision()) + '}';
  }

  private static String deleted(KvReply.Deleted deleted) {
    return "{\"deleted\":" + deleted.deleted() + revision(deleted.revision()) + '}';
  }

  /** A write over several groups has no revision yet. */
  private static String revision(long revision) {
    return revision == 0 ? "" : ",\"revision\":" + revision;
  }

  /** If a client has used its sequence number twice, the replies are those of other operations. */
  private static String batch(KvReply.BatchApplied applied, List<KvRequest.Operation> operations) {
    StringBuilder json = new StringBuilder("{\"branch\":\"" + (applied.checksHeld() ? "then" : "else") + "\",\"results\":[");
    for (int i = 0; i < applied.replies().size(); i++) {
      KvReply reply = applied.replies().get(i);
      boolean isAdd = i < operations.size() && operations.get(i) instanceof KvRequest.Add;
      json.append(i == 0 ? "" : ",").append(switch (reply) {
        case KvReply.Written written -> written(written, ",\"length\":" + written.lengthBytes());
        case KvReply.Deleted deleted -> deleted(deleted);
        case KvReply.Found found when isAdd && Decimal.parse(found.value()).isPresent() -> added(found);
        case KvReply.Found found -> new String(Json.write(found), StandardCharsets.US_ASCII);
        case KvReply.NotFound _ -> "{\"value\":null,\"version\":0,\"revision\":0}";
        default -> throw new IllegalStateException("unexpected reply in an applied batch: " + reply);
      });
    }
    return json.append("]}").toString();
  }

  private static Response tagged(long revision, String body) {
    return withTag(numbers(body), revision);
  }

  private static Response found(KvReply.Found found) {
    return withTag(Answers.value(found.value()), found.revision()).withHeader("Flotilla-Version", Long.toString(found.version()));
  }

  static Response notModified(KvReply.Found found) {
    return found(found).withContent(Content.NONE).withStatus(304);
  }

  private static Response withTag(Response response, long revision) {
    return response.withHeader("ETag", "\"" + revision + '"');
  }

  private static Problem conditionFailed(KvReply.ConditionFailed failed) {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("version", failed.version());
    members.put("revision", failed.revision());
    return Problem.of(Kind.PRECONDITION_FAILED, failed.version() == 0 ? "the condition does not hold: the key does not exist"
        : "the condition does not hold: the key has version %d, revision %d".formatted(failed.version(), failed.revision()))
        .with(members);
  }

  private static Problem unavailable(KvReply.Reason reason, Duration retryAfter) {
    Problem problem = Problem.unavailable(because(reason), seconds(retryAfter));
    return switch (reason) {
      case OVERLOADED -> problem.dueToLimit("flotilla.raft.max-in-flight-size");
      case STORE_FULL -> problem.dueToLimit("flotilla.raft.max-state-size");
      case DISKS_FULL -> problem.dueToLimit("flotilla.persistence.disk-reserve");
      case NO_LEADER, LOCKED, TIMED_OUT -> problem;
    };
  }

  private static String because(KvReply.Reason reason) {
    return switch (reason) {
      case NO_LEADER -> "the key's group has no known leader at the moment";
      case OVERLOADED -> "overloaded: too many requests in progress";
      case STORE_FULL -> "the store has reached its size limit";
      case DISKS_FULL -> "the disks of a majority of the key's nodes are full: only deletions are accepted until there is space";
      case LOCKED -> "a key was not free in time, because of a transaction, a move or a restore; see /v1/transactions and /v1/moves";
      case TIMED_OUT -> "the request could not be served in time";
    };
  }

  private static long seconds(Duration retryAfter) {
    return Math.max(1, retryAfter.plusMillis(999).toSeconds());
  }
}
