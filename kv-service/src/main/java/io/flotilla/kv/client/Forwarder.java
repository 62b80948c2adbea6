package io.flotilla.kv.client;

import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Lets another node make the attempts of a batch that spans groups. */
interface Forwarder {
  /** Forwards nothing. */
  Forwarder NONE = new Forwarder() {
    @Override
    public void onConflict(KvRequest.Batch batch) {}

    @Override
    public Optional<CompletionStage<Optional<KvResult>>> maybeForward(Attempts.Encoded encoded) {
      return Optional.empty();
    }
  };

  /** The batch has met a lock or a reservation in a group. */
  void onConflict(KvRequest.Batch batch);

  /**
   * Returns empty if the request stays here.
   *
   * @return otherwise the final result. If that is empty, a copy may still be applied, and the caller makes its own attempts
   */
  Optional<CompletionStage<Optional<KvResult>>> maybeForward(Attempts.Encoded encoded);
}
