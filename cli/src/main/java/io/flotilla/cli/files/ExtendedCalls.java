package io.flotilla.cli.files;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.UUID;

/** The calls that Flotilla adds to S3. Each carries a token, so it is applied once, however often it is sent. */
record ExtendedCalls(S3Transport transport, PrintWriter err) {

  /** Returns the record's offset. */
  long append(S3Url url, byte[] record) throws IOException, InterruptedException {
    return Long.parseLong(send(StoreRequest.of("PUT", url).withQuery("append", "")
        .withHeader("content-type", url.contentType()).withBody(record)).header("Flotilla-Offset"));
  }

  void rename(S3Url source, S3Url target, boolean mayReplace) throws IOException, InterruptedException {
    StoreRequest request = StoreRequest.of("PUT", target).withQuery("renameObject", "").withHeader("x-amz-rename-source", source.path());
    send(mayReplace ? request : request.withHeader("if-none-match", "*"));
  }

  /** Returns the number of objects. */
  long snapshot(S3Url source, S3Url target) throws IOException, InterruptedException {
    return Long.parseLong(send(StoreRequest.of("PUT", target).withQuery("snapshot", "").withHeader("x-amz-copy-source", source.path()))
        .xml("SnapshotResult").text("Objects"));
  }

  private StoreResponse send(StoreRequest request) throws IOException, InterruptedException {
    requireFlotilla(request.url().withKey(""));
    try {
      return transport.send(request.withHeader("x-amz-client-token", UUID.randomUUID().toString()));
    } catch (InterruptedException stopped) {
      err.println(request.url() + ": the change may have been applied");
      throw stopped;
    }
  }

  /** Another server may ignore the call's parameter. It would then replace the object with the request's body. */
  private void requireFlotilla(S3Url bucket) throws IOException, InterruptedException {
    StoreResponse response = transport.send(StoreRequest.of("GET", bucket).withQuery("extensions", ""));
    if (ResponseXml.parse(response.body(), "FlotillaExtensions").isEmpty()) {
      throw new IOException(bucket + ": the endpoint must be Flotilla's S3 port for this command. Nothing was changed");
    }
  }
}
