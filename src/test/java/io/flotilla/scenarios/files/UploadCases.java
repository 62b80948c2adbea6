package io.flotilla.scenarios.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** Multipart uploads, through the AWS SDK. */
abstract class UploadCases extends BucketFixture {
  UploadCases(FilesCluster cluster) {
    super(cluster);
  }

  @Test
  void partsFromAnyNodeAndFromCopiesFormOneObject() {
    byte[] first = randomBytes(MIN_PART_BYTES);
    byte[] last = "234".getBytes(UTF_8);
    put("source", "0123456789");
    String id = begin("a");
    String copied = s3.uploadPartCopy(request -> request.sourceBucket(bucket).sourceKey("source").copySourceRange("bytes=2-4")
        .destinationBucket(bucket).destinationKey("a").uploadId(id).partNumber(10_000)).copyPartResult().eTag();
    upload(id, 1, randomBytes(3));
    upload(id, 2, randomBytes(4));
    List<CompletedPart> parts = List.of(upload(id, 1, first), part(10_000, copied));
    assertThat(s3.listPartsPaginator(request -> request.bucket(bucket).key("a").uploadId(id).maxParts(2)).parts())
        .map(part -> part.size().intValue()).containsExactly(MIN_PART_BYTES, 4, 3);

    String etag = complete(id, parts);

    assertThat(etag).isEqualTo("\"%s-2\"", md5(HexFormat.of().parseHex(md5(first) + md5(last))));
    assertThat(complete(id, parts)).as("a repeated completion").isEqualTo(etag);
    assertThat(get("a").asByteArray()).isEqualTo(ByteBuffer.allocate(MIN_PART_BYTES + 3).put(first).put(last).array());
    assertThat(get("a").response().contentType()).isEqualTo("video/mp4");
  }

  @Test
  void aRefusedCompletionLeavesTheUploadAndTheObject() {
    put("a", "old");
    String id = begin("a");
    CompletedPart one = upload(id, 1, randomBytes(MIN_PART_BYTES - 1));
    CompletedPart two = upload(id, 2, "new".getBytes(UTF_8));

    assertRefused("400 EntityTooSmall", () -> complete(id, List.of(one, two)));
    assertRefused("400 InvalidPartOrder", () -> complete(id, List.of(two, one)));
    assertRefused("400 InvalidPart", () -> complete(id, List.of(part(1, two.eTag()))));
    assertRefused("400 InvalidPart", () -> complete(id, List.of(part(3, "no ETag"))));
    assertRefused("400 MalformedXML", () -> complete(id, List.of()));
    assertRefused("400 InvalidArgument", () -> upload(id, 10_001, randomBytes(1)));
    assertRefused("412", () -> s3.completeMultipartUpload(request -> request.bucket(bucket).key("a").uploadId(id).ifNoneMatch("*")
        .multipartUpload(upload -> upload.parts(two))));

    assertThat(text("a")).isEqualTo("old");
    complete(id, List.of(two));
    assertThat(text("a")).isEqualTo("new");
  }

  @Test
  void aCompletionIsCheckedAgainstTheStoredParts() {
    String id = begin("a");
    var stored = s3.uploadPart(request -> request.bucket(bucket).key("a").uploadId(id).partNumber(3).checksumAlgorithm("CRC32"),
        RequestBody.fromString("new"));
    CompletedPart part = part(3, stored.eTag()).toBuilder().checksumCRC32(stored.checksumCRC32()).build();
    var right = CompleteMultipartUploadRequest.builder().bucket(bucket).key("a").uploadId(id).checksumCRC32(stored.checksumCRC32())
        .multipartUpload(upload -> upload.parts(part)).build();

    assertRefused("400 InvalidPart", () -> complete(id, List.of(part.toBuilder().checksumCRC32("AAAAAQ==").build())));
    assertRefused("400 BadDigest", () -> s3.completeMultipartUpload(right.toBuilder().checksumCRC32("AAAAAQ==").build()));
    assertThat(keys()).isEmpty();

    String etag = s3.completeMultipartUpload(right).eTag();
    assertThat(other.completeMultipartUpload(right).eTag()).isEqualTo(etag);
  }

  @Test
  void uploadsAreListedUntilTheyAreAborted() {
    List<String> ids = Stream.of("a", "a", "a", "b/1", "b/2", "c").map(this::begin).toList();

    s3.abortMultipartUpload(request -> request.bucket(bucket).key("a").uploadId(ids.getFirst()));

    assertThat(other.listMultipartUploadsPaginator(request -> request.bucket(bucket).maxUploads(1)).uploads())
        .map(upload -> upload.uploadId()).isEqualTo(ids.subList(1, ids.size()));
    var grouped = other.listMultipartUploadsPaginator(request -> request.bucket(bucket).delimiter("/").maxUploads(1));
    assertThat(grouped.uploads()).map(upload -> upload.key()).containsExactly("a", "a", "c");
    assertThat(grouped.commonPrefixes()).map(CommonPrefix::prefix).containsExactly("b/");
    for (String id : List.of(ids.getFirst(), ids.getLast(), "nonsense")) {
      assertRefused("404 NoSuchUpload", () -> upload(id, 1, randomBytes(1)));
    }
  }

  private String begin(String key) {
    return s3.createMultipartUpload(request -> request.bucket(bucket).key(key).contentType("video/mp4")).uploadId();
  }

  private CompletedPart upload(String id, int number, byte[] bytes) {
    return part(number,
        other.uploadPart(request -> request.bucket(bucket).key("a").uploadId(id).partNumber(number), RequestBody.fromBytes(bytes)).eTag());
  }

  @ParameterizedTest
  @CsvSource({"CRC32, FULL_OBJECT", "CRC32, COMPOSITE", "SHA256, COMPOSITE"})
  void anObjectKeepsItsPartsAndTheirChecksums(String algorithm, String type) {
    byte[] first = randomBytes(MIN_PART_BYTES);
    put("source", "last");
    String id = s3.createMultipartUpload(request ->
        request.bucket(bucket).key("a").checksumAlgorithm(algorithm).checksumType(type).tagging("k=v")).uploadId();
    String sent = s3.uploadPart(request ->
        request.bucket(bucket).key("a").uploadId(id).partNumber(1).checksumAlgorithm(algorithm),
        RequestBody.fromBytes(first)).eTag();
    String copied = s3.uploadPartCopy(request -> request.sourceBucket(bucket).sourceKey("source").destinationBucket(bucket)
        .destinationKey("a").uploadId(id).partNumber(2)).copyPartResult().eTag();
    assertRefused("400 InvalidRequest", () ->
        s3.uploadPart(request -> request.bucket(bucket).key("a").uploadId(id).partNumber(3).checksumAlgorithm("SHA1"),
            RequestBody.empty()));
    complete(id, List.of(part(1, sent), part(2, copied)));

    // The SDK checks each checksum that is about the bytes of the response.
    var whole = other.getObjectAsBytes(request -> request.bucket(bucket).key("a").checksumMode("ENABLED")).response();
    var last = other.getObjectAsBytes(request -> request.bucket(bucket).key("a").partNumber(2).checksumMode("ENABLED"));
    assertThat(whole.checksumTypeAsString() + whole.tagCount()).isEqualTo(type + 1);
    assertThat(whole.getValueForField("Checksum" + algorithm, String.class).orElseThrow().endsWith("-2"))
        .isEqualTo(type.equals("COMPOSITE"));
    assertThat(last.asUtf8String() + last.response().partsCount()).isEqualTo("last2");
    var attributes = other.getObjectAttributes(request -> request.bucket(bucket).key("a").partNumberMarker(1)
        .objectAttributesWithStrings("ObjectParts", "ObjectSize"));
    assertThat(attributes.objectSize()).isEqualTo(MIN_PART_BYTES + 4);
    assertThat(attributes.objectParts().parts()).singleElement().satisfies(part -> assertThat(part.getValueForField("Checksum" + algorithm, String.class))
        .isPresent().isEqualTo(last.response().getValueForField("Checksum" + algorithm, String.class)));
    assertRefused("416 InvalidPartNumber",
        () -> other.getObjectAsBytes(request -> request.bucket(bucket).key("a").partNumber(3)));
  }

  @Test
  void anEmptyLastPartHasNoBytes() {
    String id = beginUpload("a");
    complete(id, List.of(upload(id, 1, randomBytes(MIN_PART_BYTES)), upload(id, 2, new byte[0])));

    assertThat(other.getObjectAsBytes(request -> request.bucket(bucket).key("a").partNumber(2)).asByteArray()).isEmpty();
  }

  private static CompletedPart part(int number, String etag) {
    return CompletedPart.builder().partNumber(number).eTag(etag).build();
  }

  private String complete(String id, List<CompletedPart> parts) {
    return s3.completeMultipartUpload(request -> request.bucket(bucket).key("a").uploadId(id).multipartUpload(upload -> upload.parts(parts)))
        .eTag();
  }
}
