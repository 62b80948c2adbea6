package io.flotilla.files.namespace;

/** All objects whose keys begin with the prefix. The prefix ends with a slash, or is empty for the whole bucket. */
public record FolderName(String bucket, String prefix) {

  boolean isValid() {
    return prefix.isEmpty() || prefix.endsWith("/");
  }

  @Override
  public String toString() {
    return ObjectName.SCHEME + bucket + "/" + prefix;
  }
}
