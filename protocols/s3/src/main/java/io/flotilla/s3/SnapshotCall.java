package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.FolderName;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.s3.wire.XmlWriter;

/** Copies a folder or a bucket at one moment: {@code PUT /bucket/new/?snapshot}. */
record SnapshotCall(ObjectStore store) {
  XmlWriter snapshot(S3Request request) {
    ObjectName target = request.access().writableObject();
    FolderName source = request.access().readableFolder(sourceOf(request.headers().get(CopySource.HEADER).orElseThrow()));
    MisplacedHeaders.refuseContent(request, "a snapshot");
    try {
      return XmlWriter.of("SnapshotResult").add("Objects", store.snapshot(source, target, Stamps.of(request)));
    } catch (StoreException failure) {
      if (failure.refusal() != Refusal.NO_SUCH_BUCKET && failure.refusal() != Refusal.NO_SUCH_KEY) {
        throw failure;
      }
      var _ = store.bucket(target.bucket()); // If the target's bucket exists, the source is missing.
      throw ErrorElements.about(StoreErrors.of(failure), source.bucket(), source.prefix());
    }
  }

  private static S3Target sourceOf(String path) {
    if (path.contains("?")) {
      throw S3Error.INVALID_ARGUMENT.forValue(CopySource.HEADER, path, "bucket or bucket/folder/, percent-encoded");
    }
    return CopySource.parse(path);
  }
}
