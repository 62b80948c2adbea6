package io.flotilla.scenarios.cache;

import io.flotilla.client.Cache;
import io.flotilla.client.Flotilla;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Takes a prefix and URLs. For each key on its input, it prints the hits so far, and the version and value if any. */
final class CachingProgram {
  private CachingProgram() {}

  public static void main(String[] arguments) throws IOException {
    try (Flotilla store = Flotilla.at(List.of(arguments).subList(1, arguments.length)).connect();
        Cache cache = store.cache(arguments[0]);
        BufferedReader keys = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      for (String key = keys.readLine(); key != null; key = keys.readLine()) {
        String found = cache.get(key).map(entry -> " " + entry.version() + " " + entry.text()).orElse("");
        System.out.println(cache.hits() + found);
      }
    }
  }
}
