package io.flotilla.cluster.quota;

import io.flotilla.codec.Since;
import java.util.Optional;

/** The limits of one quota. It has at least one. */
@Since(6)
public record QuotaLimits(Optional<Long> bytes, Optional<Long> keys) {}
