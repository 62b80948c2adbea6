package io.flotilla.http.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceReply.ListedObject;
import io.flotilla.files.namespace.NamespaceReply.ListedVersion;
import io.flotilla.files.namespace.NamespaceReply.VersionPage;
import io.flotilla.files.rules.VersionId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeletedObjectsTest {
  private final NavigableMap<String, Boolean> isDeleted = new TreeMap<>();

  @Test
  void theObjectsOfAFolderComeBeforeTheSearchInItsSubfolders() {
    fill("a/", false);
    isDeleted.put("z.txt", true);

    List<DeletedObjects> pages = pagesOf("", 10);

    assertThat(pages.getFirst().objects()).map(ListedObject::key).containsExactly("z.txt");
    assertThat(pages).flatMap(DeletedObjects::folders).isEmpty();
  }

  @Test
  void theRestOfAReportedSubfolderIsSkipped() {
    fill("a/", true);
    fill("b/", true);

    List<DeletedObjects> pages = pagesOf("", 10);

    assertThat(pages).flatMap(DeletedObjects::folders).containsExactly("a/", "b/");
    assertThat(pages).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "top/", "/", "//", "to"})
  void eachNameComesOnceWithAnyPageSize(String prefix) {
    Stream.of("/x", "//x", "a", "a/", "a/1", "a/b/2", "a0", "a0/1", "c/2", "z").forEach(key -> isDeleted.put(prefix + key, true));
    Stream.of("b", "b/", "b/1", "c/1", "c/3").forEach(key -> isDeleted.put(prefix + key, false));

    for (int limit = 1; limit <= isDeleted.size(); limit++) {
      List<DeletedObjects> pages = pagesOf(prefix, limit);
      assertThat(pages).flatMap(DeletedObjects::objects).map(ListedObject::key).containsExactly(prefix + "a", prefix + "a0", prefix + "z");
      assertThat(pages).flatMap(DeletedObjects::folders).containsExactly(prefix + "/", prefix + "a/", prefix + "a0/", prefix + "c/");
    }
  }

  private void fill(String folder, boolean areDeleted) {
    for (int number = 0; number < 100; number++) {
      isDeleted.put(folder + number, areDeleted);
    }
  }

  private List<DeletedObjects> pagesOf(String prefix, int limit) {
    List<DeletedObjects> pages = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent(); after = pages.getLast().next()) {
      assertThat(pages).hasSizeLessThan(100);
      pages.add(DeletedObjects.pageOf(new Listing("b", prefix, "/", after.get(), limit), this::list));
    }
    return pages;
  }

  /** Lists as the store does, with one version for each key. */
  private VersionPage list(Listing listing) {
    List<String> rest = isDeleted.keySet().stream().filter(key -> key.startsWith(listing.prefix()))
        .map(key -> commonPrefixOf(key, listing).orElse(key)).distinct().filter(name -> name.compareTo(listing.after()) > 0).toList();
    List<String> names = rest.stream().limit(listing.maxItems()).toList();
    return new VersionPage(names.stream().filter(name -> commonPrefixOf(name, listing).isEmpty()).map(this::versionOf).toList(),
        names.stream().flatMap(name -> commonPrefixOf(name, listing).stream()).toList(),
        names.size() < rest.size() ? Optional.of(names.getLast()) : Optional.empty());
  }

  private static Optional<String> commonPrefixOf(String key, Listing listing) {
    int at = listing.delimiter().isEmpty() ? -1 : key.indexOf(listing.delimiter(), listing.prefix().length());
    return at < 0 ? Optional.empty() : Optional.of(key.substring(0, at + 1));
  }

  private ListedVersion versionOf(String key) {
    return new ListedVersion(new ListedObject(key, 1, 0, 0, ""), new VersionId(1), true, isDeleted.get(key));
  }
}
