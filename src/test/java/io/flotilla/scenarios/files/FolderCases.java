package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.RenameObjectRequest;

/** Renames and snapshots. */
abstract class FolderCases extends BucketFixture {
  FolderCases(FilesCluster cluster) {
    super(cluster);
  }

  @Test
  void theSourceOfARenameMayHaveItsBucketOrNot() {
    for (String start : List.of("", "/", bucket + "/", "/" + bucket + "/")) {
      put("in/ä +?", "from " + start);
      rename(s3, start + "in/%C3%A4%20+%3F", "new");
      assertThat(keys()).containsExactly("new");
      assertThat(text("new")).isEqualTo("from " + start);
    }
    assertRefused("400 InvalidArgument", () -> rename(s3, "new?", "newer"));
  }

  @Test
  void aSourceThatMayMeanTwoObjectsIsRefused() {
    put("a", "outer");
    put(bucket + "/a", "inner");

    assertRefused("400 InvalidArgument", () -> rename(s3, bucket + "/a", "new"));
    rename(s3, "/" + bucket + "/" + bucket + "/a", "new");
    assertThat(List.of(text("a"), text("new"))).containsExactly("outer", "inner");

    put("a b", "space");
    put("a+b", "plus");
    assertRefused("400 InvalidArgument", () -> rename(s3, "a+b", "new"));
    rename(s3, "a%2Bb", "new");
    assertThat(List.of(text("a b"), text("new"))).containsExactly("space", "plus");
  }

  @Test
  void aRenameChecksItsConditionsAndMayBeRepeated() {
    String source = put("a", "moved");
    String target = put("b", "replaced");

    assertRefused("412", () -> renameIf(request -> request.destinationIfNoneMatch("*")));
    assertRefused("412", () -> renameIf(request -> request.destinationIfMatch(source)));
    assertRefused("412", () -> renameIf(request -> request.sourceIfMatch(target)));
    assertRefused("412", () -> renameIf(request -> request.sourceIfNoneMatch(source)));
    assertRefused("501", () -> renameIf(request -> request.sourceIfUnmodifiedSince(Instant.EPOCH)));
    for (int attempt = 0; attempt < 2; attempt++) {
      renameIf(request -> request.sourceIfNoneMatch(target).destinationIfMatch(target).clientToken(bucket));
    }

    assertRefused("404 NoSuchKey", () -> rename(s3, "a", "b"));
    assertThat(keys()).containsExactly("b");
    assertThat(text("b")).isEqualTo("moved");
  }

  @Test
  void aSnapshotMayBeRepeatedAndKeepsItsMoment() {
    put("a/1", "old");
    snapshot(s3, "", "copy/");
    put("a/1", "new");
    snapshot(other, "", "copy/");

    assertRefused("409 FolderAlreadyExists", () -> snapshot(s3, "a/", "a/"));
    assertRefused("409 FolderAlreadyExists", () -> rename(s3, "a/", "copy/"));
    assertRefused("400 InvalidRequest", () -> snapshot(s3, "a", "b/"));
    assertRefused("400 InvalidRequest", () -> rename(s3, "a/", "a/b/"));
    assertThat(keys()).containsExactly("a/1", "copy/a/1");
    assertThat(text("copy/a/1")).isEqualTo("old");
  }

  /** The cluster copies only a few names in each step of a snapshot. All keys fit into one page. */
  @Test
  void noListingShowsHalfOfARenameOrSnapshot() {
    int objects = 20;
    int rounds = 8;
    IntStream.range(0, objects).forEach(number -> put("live0/" + number % 3 + "/" + number, ""));

    CompletableFuture<Void> changes = CompletableFuture.runAsync(() -> IntStream.range(0, rounds).forEach(round -> {
      snapshot(s3, "live" + round + "/", "copy" + round + "/");
      rename(s3, "live" + round + "/", "live" + (round + 1) + "/");
    }), Thread.ofVirtual()::start);
    do {
      Map<String, List<String>> folders = keys().stream().collect(Collectors.groupingBy(key -> key.substring(0, key.indexOf('/'))));
      assertThat(folders.values()).allMatch(folder -> folder.size() == objects);
      assertThat(folders.keySet()).filteredOn(name -> name.startsWith("live")).hasSize(1);
    } while (!changes.isDone());

    changes.join();
    assertThat(keys()).hasSize((rounds + 1) * objects);
  }

  private void renameIf(Consumer<RenameObjectRequest.Builder> conditions) {
    s3.renameObject(conditions.andThen(request -> request.bucket(bucket).renameSource("a").key("b")));
  }
}
