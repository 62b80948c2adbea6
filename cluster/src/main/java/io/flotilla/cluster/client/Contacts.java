package io.flotilla.cluster.client;

import io.flotilla.cluster.ClusterView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The nodes through which a client finds its cluster, each as {@code host:port}.
 *
 * @param aliases other spellings of a given address. A node answers only to its own
 */
public record Contacts(List<String> given, Map<String, List<String>> aliases) {
  public Contacts {
    given = List.copyOf(given);
    aliases = Map.copyOf(aliases);
  }

  /** Contacts without other spellings. */
  public static Contacts of(List<String> given) {
    return new Contacts(given, Map.of());
  }

  /** The given addresses and their aliases. */
  public List<String> allSpellings() {
    return Stream.concat(given.stream(), allAliases().stream()).toList();
  }

  List<String> allAliases() {
    return given.stream().flatMap(contact -> aliasesOf(contact).stream()).toList();
  }

  /** The nodes of the view, and the contacts that it has in no spelling. */
  List<String> togetherWith(ClusterView view) {
    Collection<String> known = view.addresses().values();
    return Stream.concat(known.stream(), given.stream().filter(contact -> aliasesOf(contact).stream().noneMatch(known::contains)))
        .distinct().toList();
  }

  private List<String> aliasesOf(String contact) {
    return aliases.getOrDefault(contact, List.of());
  }
}
