/**
 * What the load generator and {@code flotilla files} need to call an S3 server. {@link io.flotilla.bench.s3.S3Target}
 * finds the endpoints and the key, {@link io.flotilla.bench.s3.CredentialsFile} reads AWS's file of keys, and
 * {@link io.flotilla.bench.s3.RequestSigner} signs each request.
 */
package io.flotilla.bench.s3;
