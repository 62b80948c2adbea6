package io.flotilla.http.files;

import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceReply.ListedObject;
import io.flotilla.files.namespace.NamespaceReply.ListedVersion;
import io.flotilla.files.namespace.NamespaceReply.VersionPage;
import io.flotilla.files.namespace.ObjectName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One page of a folder's deleted objects, and of the subfolders that have some. The folder's own objects come first, because the
 * search in the subfolders must scan their versions. The next page may skip the remaining versions of a key, because only its
 * first version can be current.
 */
record DeletedObjects(List<String> folders, List<ListedObject> objects, Optional<String> next) {
  /** Follows the prefix in a cursor of the search in the subfolders. No name of an object or a subfolder begins like this. */
  private static final String SEARCH_MARK = "//";

  static final int MAX_CURSOR_BYTES = ObjectName.MAX_KEY_BYTES + SEARCH_MARK.length();

  /** {@code folder} has a slash as its delimiter, and begins after the {@code next} of the previous page. */
  static DeletedObjects pageOf(Listing folder, Function<Listing, VersionPage> versions) {
    String searchStart = folder.prefix() + SEARCH_MARK;
    if (folder.after().startsWith(searchStart)) {
      return searchSubfolders(folder, folder.after().substring(searchStart.length()), versions);
    }
    VersionPage own = versions.apply(folder);
    if (own.next().isPresent()) {
      return new DeletedObjects(List.of(), markersIn(own), own.next());
    }
    DeletedObjects found = searchSubfolders(folder, "", versions);
    return new DeletedObjects(found.folders, markersIn(own), found.next);
  }

  /** {@code after} is a key without the folder's prefix. */
  private static DeletedObjects searchSubfolders(Listing folder, String after, Function<Listing, VersionPage> versions) {
    String prefix = folder.prefix();
    VersionPage page = versions.apply(new Listing(folder.bucket(), prefix, "", prefix + after, folder.maxItems()));
    List<String> found = markersIn(page).stream().flatMap(marker -> subfolderOf(marker.key(), prefix).stream()).distinct().toList();
    Optional<String> last = page.next().map(key -> subfolderOf(key, prefix).filter(found::contains).map(DeletedObjects::endOf).orElse(key));
    return new DeletedObjects(found, List.of(), last.map(key -> prefix + SEARCH_MARK + key.substring(prefix.length())));
  }

  private static List<ListedObject> markersIn(VersionPage page) {
    return page.versions().stream().filter(version -> version.isCurrent() && version.isMarker()).map(ListedVersion::object).toList();
  }

  private static Optional<String> subfolderOf(String key, String prefix) {
    int slash = key.indexOf('/', prefix.length());
    return slash < 0 ? Optional.empty() : Optional.of(key.substring(0, slash + 1));
  }

  /** The first key above all keys of the subfolder, such as "a0" for "a/". The search may skip it, because it is in no subfolder. */
  private static String endOf(String subfolder) {
    return subfolder.substring(0, subfolder.length() - 1) + '0';
  }
}
