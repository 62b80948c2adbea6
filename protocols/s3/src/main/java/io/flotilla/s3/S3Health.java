package io.flotilla.s3;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What a node knows of its own health, for the probes of the S3 port. Each result is empty if all is well. Thread-safe. */
public interface S3Health {
  /** Why the node should be restarted. */
  Optional<String> whyNotAlive();

  /** Why a load balancer should send it no requests. */
  Optional<String> whyNotReady();

  /** Why too few nodes can store a new object. */
  CompletionStage<Optional<String>> whyNotWritable();
}
