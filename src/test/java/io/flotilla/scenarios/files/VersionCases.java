package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Versioning and tags with AWS's SDK. */
@SuppressWarnings("unchecked") // The SDK's builders take lambdas as variable arguments.
abstract class VersionCases extends BucketFixture {
  private static final List<String> KEYS = List.of("a", "a/b", "a/c/d", "z");

  /** A delete marker has no text. */
  private record Version(String id, Optional<String> text) {}

  VersionCases(FilesCluster cluster) {
    super(cluster);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void randomCallsAgreeWithAListOfVersions(int seed) {
    Random random = new Random(seed);
    Map<String, List<Version>> model = new TreeMap<>();
    KEYS.forEach(key -> model.put(key, new ArrayList<>()));
    Optional<Boolean> isEnabled = Optional.empty();
    for (int turn = 0; turn < 60; turn++) {
      if (turn % 15 == 5) {
        isEnabled = Optional.of(turn == 5 || random.nextBoolean());
        setVersioning(isEnabled.get());
      }
      String key = KEYS.get(random.nextInt(KEYS.size()));
      change(key, model.get(key), isEnabled, random);
      assertThat(listVersions(1 + random.nextInt(5))).as("turn %d", turn).isEqualTo(describe(model));
    }
    assertThat(keys()).isEqualTo(KEYS.stream()
        .filter(key -> model.get(key).stream().limit(1).anyMatch(v -> v.text.isPresent())).toList());
    model.forEach((key, versions) -> versions.forEach(version -> version.text.ifPresent(text ->
        assertThat(other.getObjectAsBytes(request -> request.bucket(bucket).key(key).versionId(version.id))
            .asUtf8String()).isEqualTo(text))));
  }

  private void change(String key, List<Version> versions, Optional<Boolean> isEnabled, Random random) {
    int kind = random.nextInt(versions.isEmpty() ? 3 : 5);
    Version chosen = versions.isEmpty() ? null : versions.get(random.nextInt(versions.size()));
    String text = "text " + random.nextInt();
    if (kind == 3) {
      var response = s3.deleteObject(request -> request.bucket(bucket).key(key).versionId(chosen.id));
      assertThat(Boolean.TRUE.equals(response.deleteMarker())).isEqualTo(chosen.text.isEmpty());
      versions.remove(chosen);
    } else if (kind == 4 && chosen.text.isPresent() && isEnabled.isPresent()) {
      add(versions, s3.copyObject(request -> request.sourceBucket(bucket).sourceKey(key).sourceVersionId(chosen.id)
          .destinationBucket(bucket).destinationKey(key)).versionId(), chosen.text, isEnabled);
    } else if (kind == 2) {
      add(versions, s3.deleteObject(request -> request.bucket(bucket).key(key)).versionId(), Optional.empty(), isEnabled);
    } else {
      add(versions, s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(text)).versionId(),
          Optional.of(text), isEnabled);
    }
  }

  private static void add(List<Version> versions, String answeredId, Optional<String> text, Optional<Boolean> isEnabled) {
    String id = Objects.toString(answeredId, "null");
    assertThat(!id.equals("null")).isEqualTo(isEnabled.orElse(false));
    versions.removeIf(version -> version.id.equals("null") && id.equals("null"));
    if (text.isPresent() || isEnabled.isPresent()) {
      versions.addFirst(new Version(id, text));
    }
  }

  /** The SDK separates markers from objects, so each list has the objects first. */
  private static List<String> describe(Map<String, List<Version>> model) {
    return Stream.of(true, false).flatMap(isObject -> model.keySet().stream().flatMap(key -> model.get(key).stream()
        .filter(version -> version.text.isPresent() == isObject)
        .map(version -> "%s %s %s %s".formatted(key, version.id, version.equals(model.get(key).getFirst()), isObject))))
            .toList();
  }

  private List<String> listVersions(int pageSize) {
    var pages = other.listObjectVersionsPaginator(request -> request.bucket(bucket).maxKeys(pageSize)).stream().toList();
    return Stream.concat(
        pages.stream().flatMap(page -> page.versions().stream())
            .map(v -> "%s %s %s true".formatted(v.key(), v.versionId(), v.isLatest())),
        pages.stream().flatMap(page -> page.deleteMarkers().stream())
        .map(v -> "%s %s %s false".formatted(v.key(), v.versionId(), v.isLatest())))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aListingContinuesWithOlderVersionsAfterTheVersionNullHasGone(boolean isReplaced) {
    for (String text : List.of("1", "22", "333")) {
      setVersioning(!text.equals("22"));
      put("a", text);
    }
    var pages = other.listObjectVersionsPaginator(request -> request.bucket(bucket).maxKeys(2)).iterator();
    assertThat(pages.next().versions().getLast().versionId()).isEqualTo("null");

    if (isReplaced) {
      setVersioning(false);
      put("a", "4444");
    } else {
      s3.deleteObject(request -> request.bucket(bucket).key("a").versionId("null"));
    }

    assertThat(pages.next().versions()).map(version -> version.size()).containsExactly(1L);
    assertThat(pages.hasNext()).isFalse();
  }

  @Test
  void aClientMayDeleteEachPageBeforeItAsksForTheNext() {
    List<String> keys = List.of("a", "b", "c");
    keys.forEach(key -> put(key, "text"));
    List<String> uploads = Stream.of("a", "a", "b").map(this::beginUpload).toList();
    setVersioning(true);

    assertThat(other.listObjectsV2Paginator(request -> request.bucket(bucket).maxKeys(1)).contents().stream().map(object -> {
      s3.deleteObject(request -> request.bucket(bucket).key(object.key()));
      return object.key();
    })).isEqualTo(keys);
    assertThat(other.listObjectVersionsPaginator(request -> request.bucket(bucket).maxKeys(1)).versions().stream().map(old -> {
      s3.deleteObject(request -> request.bucket(bucket).key(old.key()).versionId(old.versionId()));
      return old.key();
    })).isEqualTo(keys);
    assertThat(other.listMultipartUploadsPaginator(request -> request.bucket(bucket).maxUploads(1)).uploads().stream().map(upload -> {
      s3.abortMultipartUpload(request -> request.bucket(bucket).key(upload.key()).uploadId(upload.uploadId()));
      return upload.uploadId();
    })).isEqualTo(uploads);
  }

  @Test
  void aDeleteMarkerHidesItsKeyAndItsFolder() {
    setVersioning(true);
    put("dir/a", "old");
    var deleted = s3.deleteObjects(request ->
        request.bucket(bucket).delete(all -> all.objects(object -> object.key("dir/a")))).deleted().getFirst();

    assertThat(deleted.deleteMarker()).isTrue();
    assertThat(other.listObjectsV2(request -> request.bucket(bucket).delimiter("/")).commonPrefixes()).isEmpty();
    assertThat(other.listObjectVersions(request -> request.bucket(bucket).delimiter("/")).commonPrefixes()).hasSize(1);
    assertThatThrownBy(() -> get("dir/a")).isInstanceOfSatisfying(S3Exception.class, refusal ->
        assertThat(refusal.awsErrorDetails().sdkHttpResponse().firstMatchingHeader("x-amz-delete-marker"))
            .contains("true"));
    assertRefused("405 MethodNotAllowed", () ->
        other.getObjectAsBytes(request -> request.bucket(bucket).key("dir/a").versionId(deleted.deleteMarkerVersionId())));
    assertRefused("404 NoSuchVersion",
        () -> other.getObjectAsBytes(request -> request.bucket(bucket).key("dir/a").versionId("null")));
    assertRefused("409 BucketNotEmpty", () -> s3.deleteBucket(request -> request.bucket(bucket)));
  }

  @Test
  void aFolderMovesWithItsVersionsAndOtherChangesInPlaceAreRefused() {
    setVersioning(true);
    put("dir/a", "old");
    put("dir/a", "new");

    rename(s3, "dir/", "moved/");
    snapshot(s3, "moved/", "copy/");

    assertThat(other.listObjectVersions(request -> request.bucket(bucket)).versions()).map(version -> version.key())
        .containsExactly("copy/a", "moved/a", "moved/a");
    assertRefused("501", () -> rename(s3, "moved/a", "b"));
    assertRefused("501", () -> append(s3, "moved/a", "more", UUID.randomUUID(), 0));
  }

  @Test
  void tagsBelongToAVersion() {
    setVersioning(true);
    String first = s3.putObject(request -> request.bucket(bucket).key("a").tagging("k=1&%C3%A4=+"), RequestBody.empty())
        .versionId();
    s3.copyObject(request -> request.sourceBucket(bucket).sourceKey("a").destinationBucket(bucket).destinationKey("copy"));
    s3.copyObject(request -> request.sourceBucket(bucket).sourceKey("a").destinationBucket(bucket).destinationKey("a")
        .metadataDirective("REPLACE").taggingDirective("REPLACE").tagging("k=2"));

    assertThat(tagsOf("copy", null)).isEqualTo(tagsOf("a", first)).containsExactly("k=1", "ä= ");
    assertThat(get("a").response().tagCount()).isEqualTo(1);
    s3.putObjectTagging(request ->
        request.bucket(bucket).key("a").versionId(first).tagging(all -> all.tagSet(tag -> tag.key("k").value("3"))));
    s3.deleteObjectTagging(request -> request.bucket(bucket).key("copy"));
    assertThat(List.of(tagsOf("a", first), tagsOf("a", null), tagsOf("copy", null)))
        .containsExactly(List.of("k=3"), List.of("k=2"), List.of());
  }

  private List<String> tagsOf(String key, String id) {
    return other.getObjectTagging(request -> request.bucket(bucket).key(key).versionId(id)).tagSet().stream()
        .map(tag -> tag.key() + "=" + tag.value()).toList();
  }
}
