/**
 * What the load generator and {@code flotilla files} need to call an S3 server. {@link io.flotilla.signer.S3Target}
 * finds the endpoints and the key, {@link io.flotilla.signer.CredentialsFile} reads AWS's file of keys, and
 * {@link io.flotilla.signer.RequestSigner} signs each request.
 */
package io.flotilla.signer;
