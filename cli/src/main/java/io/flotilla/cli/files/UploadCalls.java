package io.flotilla.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.signer.RequestSigner;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.StringJoiner;

/** The S3 calls about multipart uploads. */
record UploadCalls(S3Transport transport) {
  record Upload(S3Url url, String id) {
    StoreRequest request(String method) {
      return StoreRequest.of(method, url).withQuery("uploadId", id);
    }
  }

  Upload begin(S3Url url, String contentType) throws IOException, InterruptedException {
    StoreRequest request = StoreRequest.of("POST", url).withQuery("uploads", "").withHeader("content-type", contentType);
    return new Upload(url, transport.send(request).xml("InitiateMultipartUploadResult").text("UploadId"));
  }

  /** Returns the part's ETag. */
  String putPart(Upload upload, int number, byte[] bytes) throws IOException, InterruptedException {
    return transport.send(upload.request("PUT").withQuery("partNumber", Integer.toString(number)).withBody(bytes))
        .header("ETag");
  }

  void complete(Upload upload, SortedMap<Integer, String> etags) throws IOException, InterruptedException {
    StringJoiner parts = new StringJoiner("", "<CompleteMultipartUpload>", "</CompleteMultipartUpload>");
    etags.forEach((number, etag) -> parts.add("<Part><PartNumber>%s</PartNumber><ETag>%s</ETag></Part>".formatted(number, etag)));
    try {
      transport.send(upload.request("POST").withBody(parts.toString().getBytes(UTF_8))).xml("CompleteMultipartUploadResult");
    } catch (StoreRefusal refusal) {
      if (!refusal.wasRepeated() || !refusal.hasCode("NoSuchUpload")) {
        throw refusal;
      }
      if (!consistsOf(upload.url, etags.values())) {
        throw new IOException(refusal.getMessage() + "; an earlier attempt may have stored the object", refusal);
      }
    }
  }

  /** The ETag of an upload is usually the MD5 of its parts' MD5s, followed by their number. */
  private boolean consistsOf(S3Url url, Collection<String> etags) throws IOException, InterruptedException {
    MessageDigest md5 = RequestSigner.newMd5();
    for (String etag : etags) {
      if (!etag.matches("\"[0-9a-f]{32}\"")) {
        return false;
      }
      md5.update(HexFormat.of().parseHex(etag.replace("\"", "")));
    }
    return new StoreCalls(transport).describe(url).etag().equals(HexFormat.of().formatHex(md5.digest()) + "-" + etags.size());
  }

  /** The unfinished uploads with this prefix. */
  List<Upload> list(S3Url prefix) throws IOException, InterruptedException {
    StoreRequest request = StoreRequest.of("GET", prefix.withKey("")).withQuery("uploads", "")
        .withQuery("encoding-type", "url").withQuery("prefix", prefix.key());
    List<Upload> uploads = new ArrayList<>();
    while (true) {
      ResponseXml page = transport.send(request).xml("ListMultipartUploadsResult");
      var urlOf = StoreCalls.urlsOf(page, prefix);
      page.children("Upload").forEach(row -> uploads.add(new Upload(urlOf.apply(row.text("Key")), row.text("UploadId"))));
      if (!page.text("IsTruncated").equals("true")) {
        return uploads;
      }
      request = request.withQuery("key-marker", urlOf.apply(page.text("NextKeyMarker")).key())
          .withQuery("upload-id-marker", page.text("NextUploadIdMarker"));
    }
  }

  void abort(Upload upload) throws IOException, InterruptedException {
    transport.delete(upload.request("DELETE"));
  }

  /** Aborts with a short time limit, so that an interrupted or failed command ends soon. */
  void abortBriefly(Upload upload) throws IOException, InterruptedException {
    try {
      transport.sendBriefly(upload.request("DELETE"));
    } catch (StoreRefusal refusal) {
      if (!refusal.isAboutMissingTarget()) {
        throw refusal;
      }
    }
  }
}
