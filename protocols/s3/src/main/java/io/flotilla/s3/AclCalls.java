package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlElement;
import java.io.IOException;
import java.util.Optional;

/** PutBucketAcl and PutObjectAcl. Nothing has an ACL, so they accept only one that states what is true anyway. */
record AclCalls(ObjectStore store) {
  static final String FULL_CONTROL = "x-amz-grant-full-control";

  void putOfBucket(S3Request request, S3Reply reply) throws IOException {
    var _ = store.bucket(request.access().writableBucket());
    confirm(request, reply);
  }

  void putOfObject(S3Request request, S3Reply reply) throws IOException {
    TraitHeaders.checkAcl(request.headers(), request.access().writableObject(), store);
    var _ = WantedVersion.find(request, store, reply);
    confirm(request, reply);
  }

  /** {@link AcceptedHeaders} has checked the values of the headers. */
  private static void confirm(S3Request request, S3Reply reply) throws IOException {
    if (request.body().isPresent()) {
      throwUnlessPrivate(request.body().xml("AccessControlPolicy"));
    } else if (request.headers().get(TraitHeaders.ACL).isEmpty() && request.headers().get(FULL_CONTROL).isEmpty()) {
      throw S3Error.INVALID_REQUEST.because("The request must have an ACL in its body or in the header " + TraitHeaders.ACL);
    }
    reply.send(reply.head(S3Reply.OK));
  }

  private static void throwUnlessPrivate(XmlElement policy) {
    boolean keepsOwner = policy.withOnly("Owner", "AccessControlList").child("Owner").map(AclCalls::isOwner).orElse(true);
    boolean grantsOnlyToOwner = policy.requireChild("AccessControlList").withOnly("Grant").children().stream()
        .allMatch(grant -> isOwner(grant.requireChild("Grantee")) && grant.require("Permission").strip().equals("FULL_CONTROL"));
    if (!keepsOwner || !grantsOnlyToOwner) {
      throw S3Error.NOT_IMPLEMENTED.because("An ACL may only give FULL_CONTROL to the owner, " + Elements.OWNER);
    }
  }

  private static boolean isOwner(XmlElement account) {
    return account.find("ID").map(String::strip).equals(Optional.of(Elements.OWNER));
  }
}
