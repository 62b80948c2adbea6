/**
 * The bodies of requests. {@link io.flotilla.s3.body.Payload} is the stream that the store reads. It reports its end only
 * after the length, all signatures and each {@code ExpectedHash} were right, so a bad body never gets a name.
 * {@code AwsChunks} removes the framing that SDKs add.
 */
package io.flotilla.s3.body;
