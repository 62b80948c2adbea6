/**
 * The small formats of S3's protocol: targets, dates, ranges, conditions and XML. All are pure functions. Each refuses bad
 * input with an {@link io.flotilla.s3.wire.S3Exception}, which carries one of the codes in {@code S3Error}.
 */
package io.flotilla.s3.wire;
