package io.flotilla.simulation.kv;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.world.Node;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Converts the linearizability checker's calls into requests of the key-value service, and its replies into outcomes. */
public final class KvCalls {
  private KvCalls() {}

  /** The request for a call. Reads are linearizable. */
  public static KvRequest request(String key, Call call) {
    return request(key, call, KvRequest.Consistency.LINEARIZABLE);
  }

  /** The request for a call. {@code consistency} applies to reads. */
  public static KvRequest request(String key, Call call, KvRequest.Consistency consistency) {
    Key of = Key.of(key);
    return switch (call) {
      case Call.Put put -> new KvRequest.Put(of, utf8(put.value()), KvRequest.Condition.ALWAYS);
      case Call.Get _ -> new KvRequest.Get(of, consistency);
      case Call.Append append -> new KvRequest.Append(of, utf8(append.suffix()), KvRequest.Condition.ALWAYS);
      case Call.Delete _ -> new KvRequest.Delete(of, KvRequest.Condition.ALWAYS);
      case Call.Cas cas -> new KvRequest.Put(of, utf8(cas.value()), new KvRequest.Condition.VersionIs(cas.version()));
    };
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /**
   * The outcome that the reply reports.
   *
   * @throws IllegalArgumentException the reply does not fit any call
   */
  public static Outcome outcome(KvReply reply) {
    return switch (reply) {
      case KvReply.Written written -> new Outcome.Written(written.version());
      case KvReply.Deleted deleted -> new Outcome.Deleted(deleted.deleted());
      case KvReply.Found found -> new Outcome.Found(new String(found.value(), StandardCharsets.UTF_8), found.version());
      case KvReply.NotFound _ -> new Outcome.Absent();
      case KvReply.ConditionFailed failed -> new Outcome.VersionDiffers(failed.version());
      case KvReply.Unavailable _ -> new Outcome.NotApplied();
      case KvReply.OutcomeUnknown _ -> new Outcome.Unknown();
      case KvReply.Invalid _, KvReply.TooLarge _, KvReply.Failed _, KvReply.SequenceSuperseded _, KvReply.BatchApplied _,
          KvReply.Scanned _, KvReply.Listed _, KvReply.OfCoordination _ ->
          throw new IllegalArgumentException("not a reply to this call:  " + reply);
    };
  }

  /** Makes a call on a running node, and waits in virtual time. If the node crashes first, the outcome is unknown. */
  public static Outcome awaitUnlessCrashed(Node node, Supplier<CompletionStage<KvReply>> call) {
    CompletableFuture<Outcome> crashed = new CompletableFuture<>();
    node.onCrash(() -> crashed.complete(new Outcome.Unknown()));
    return node.world().kernel().await(call.get().thenApply(KvCalls::outcome).applyToEither(crashed, first -> first));
  }
}
