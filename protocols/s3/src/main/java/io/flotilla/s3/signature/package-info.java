/**
 * AWS Signature Version 4. {@link io.flotilla.s3.signature.Authorization} reads what a request claims, from its header or
 * from a presigned URL. {@code Signatures} checks the claim against the {@code CanonicalRequest}. It returns a
 * {@code SignatureChain}, which goes on to check the chunks of the body.
 */
package io.flotilla.s3.signature;
