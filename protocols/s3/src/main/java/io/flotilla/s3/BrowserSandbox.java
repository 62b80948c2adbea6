package io.flotilla.s3;

import java.util.regex.Pattern;

/** The console has the same host as this port, and cookies ignore ports. So a stored page must not run scripts with this origin. */
final class BrowserSandbox {
  /** No {@code +xml}, which browsers show as a page. No list of types either, because browsers obey the last one. */
  private static final Pattern MEDIA = Pattern.compile(
      "((audio|video)/[a-z0-9.-]+|application/ogg) *(;[^,]*|; *codecs=\"[a-z0-9., -]*\")?", Pattern.CASE_INSENSITIVE);

  private BrowserSandbox() {}

  /** Sound and video run no scripts, and Chromium does not play them in a sandbox. */
  static boolean isNeededFor(String contentType) {
    return !MEDIA.matcher(contentType).matches();
  }
}
