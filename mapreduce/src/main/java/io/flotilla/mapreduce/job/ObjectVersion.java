package io.flotilla.mapreduce.job;

import io.flotilla.codec.Since;

/** An object at one moment. An append keeps the version, so a job never reads beyond {@code sizeBytes}. */
@Since(2)
public record ObjectVersion(ObjectPlace place, long version, long sizeBytes) {}
