package io.flotilla.s3.body;

import io.flotilla.files.namespace.Checksum;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.wire.S3Error;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The {@code Content-MD5} and the checksum that a form states for its file. */
public final class StatedHashes {
  private final Optional<ExpectedHash> md5;
  private final Optional<ExpectedHash> checksum;

  public StatedHashes(HttpHeaders headers) {
    md5 = Optional.ofNullable(headers.get("content-md5")).map(ExpectedHash::ofContentMd5);
    List<ExpectedHash> stated = Arrays.stream(ChecksumKind.values()).filter(kind -> headers.contains(kind.header()))
        .map(kind -> ExpectedHash.ofChecksum(kind, headers.get(kind.header()))).toList();
    if (stated.size() > 1) {
      throw S3Error.INVALID_REQUEST.because("A form may have only one x-amz-checksum- value");
    }
    checksum = stated.stream().findFirst();
  }

  public InputStream watching(InputStream file) {
    return checksum.map(hash -> hash.watching(file)).orElse(file);
  }

  /** Call this when all bytes are read. Returns the checksum that the object keeps. */
  public Optional<Checksum> verify(byte[] actualMd5) {
    md5.ifPresent(expected -> expected.compareWith(actualMd5));
    checksum.ifPresent(ExpectedHash::verify);
    return checksum.map(ExpectedHash::asChecksum);
  }
}
