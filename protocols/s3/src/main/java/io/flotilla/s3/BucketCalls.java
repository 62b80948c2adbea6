package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;
import java.util.List;

/** The calls for buckets themselves. */
record BucketCalls(ObjectStore store) {
  XmlWriter list(S3Request request) {
    int most = request.reservePage("max-buckets", ObjectStore.MAX_BUCKETS);
    if (most == 0) {
      throw S3Error.INVALID_ARGUMENT.forValue("max-buckets", most, "at least 1");
    }
    boolean isInRegion = request.target().parameter("bucket-region").map(Elements.REGION::equals).orElse(true);
    String prefix = request.parameter("prefix");
    String after = OpaqueIds.withoutPrefix(request.parameter("continuation-token"));
    List<NamespaceReply.Bucket> visible = store.buckets().stream()
        .filter(bucket -> isInRegion && bucket.name().startsWith(prefix) && bucket.name().compareTo(after) > 0)
        .filter(bucket -> request.access().permissions().maySee(bucket.name())).toList();
    XmlWriter xml = Elements.addOwner(XmlWriter.of("ListAllMyBucketsResult")).begin("Buckets");
    visible.stream().limit(most).forEach(bucket ->
        xml.begin("Bucket").add("Name", bucket.name()).add("CreationDate", Elements.time(bucket.createdMillis())).end());
    return visible.size() > most ? xml.end().add("ContinuationToken", OpaqueIds.textOf(visible.get(most - 1).name())) : xml;
  }

  void create(S3Request request, S3Reply reply) throws IOException {
    String bucket = request.access().writableBucket();
    if (request.body().isPresent()) {
      for (XmlElement setting : request.body().xml("CreateBucketConfiguration").children()) {
        if (!setting.name().equals("LocationConstraint")) { // Any region is accepted.
          throw S3Error.NOT_IMPLEMENTED.because("The element %s asks for a feature that Flotilla does not have".formatted(setting.name()));
        }
      }
    }
    ObjectStore attempt = request.changing(store);
    if (request.headers().get(AcceptedHeaders.OBJECT_LOCK).filter("true"::equalsIgnoreCase).isPresent()) {
      attempt.createLockBucket(bucket);
    } else {
      attempt.createBucket(bucket);
    }
    reply.send(reply.head(S3Reply.OK).with("Location", "/" + bucket));
  }

  void head(S3Request request, S3Reply reply) throws IOException {
    reply.send(ifSeen(request, reply.head(S3Reply.OK).with("x-amz-bucket-region", Elements.REGION)));
  }

  void delete(S3Request request, S3Reply reply) throws IOException {
    request.changing(store).deleteBucket(request.access().writableBucket());
    reply.noContent();
  }

  /** The answer to a read of a setting that no bucket can have. */
  S3Exception lacks(S3Request request, S3Error error, String title) {
    return ifExists(request, error.because("The bucket has no " + title).with("BucketName", request.target().bucket()));
  }

  void deleteMissingSetting(S3Request request, S3Reply reply) throws IOException {
    var _ = store.bucket(request.access().writableBucket());
    reply.noContent();
  }

  <T> T ifExists(S3Request request, T answer) {
    var _ = store.bucket(request.access().visibleBucket());
    return answer;
  }

  /** The same for a call that a policy can make public. */
  <T> T ifSeen(S3Request request, T answer) {
    var _ = request.access().see(store);
    return answer;
  }
}
