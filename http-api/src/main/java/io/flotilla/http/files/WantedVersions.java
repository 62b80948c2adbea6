package io.flotilla.http.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.rules.VersionId;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import java.util.Optional;

/** Finds the object version that a request asks for. */
final class WantedVersions {
  private WantedVersions() {}

  static Optional<VersionId> idIn(QueryParameters query, String parameter) {
    return query.string(parameter).map(text -> VersionId.parse(text).orElseThrow(() -> Problem.badRequest(
        "query parameter %s: must be a version id, which is 16 hexadecimal digits or null".formatted(parameter)).refused()));
  }

  /** Without an id, it finds the current version. A delete marker counts as a missing object. */
  static NamespaceReply.FoundVersion find(ObjectStore store, ObjectName name, Optional<VersionId> id) {
    return switch (store.versions().find(new NamespaceQuery.GetVersion(name, id))) {
      case NamespaceReply.FoundVersion found -> found;
      case NamespaceReply.FoundMarker marker -> throw id.isEmpty()
          ? Refusal.NO_SUCH_KEY.because("%s does not exist", name)
          : Refusal.NO_SUCH_KEY.because("version %s of %s is a delete marker", marker.id(), name);
    };
  }
}
