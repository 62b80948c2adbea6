/** The hashes that clients send with a body. {@link io.flotilla.s3.checksum.ChecksumKind} lists them. */
package io.flotilla.s3.checksum;
