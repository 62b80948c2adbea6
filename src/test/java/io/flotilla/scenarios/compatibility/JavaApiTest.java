package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.scenarios.manual.UsersManual;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the offered Java API with {@code api.txt}. */
class JavaApiTest {
  @Test
  void everySignatureIsListedAndUnchanged() throws IOException {
    Ledger ledger = new Ledger(Levels.FOLDER.resolve("api.txt"));
    List<String> named = OfferedClasses.byName();
    List<Offer> today = new ArrayList<>(signaturesOf(OfferedClasses.withMembers(), named));
    named.stream().sorted().forEach(name -> publicClass(name).map(Signatures::nameOf).ifPresent(today::add));

    for (String subject : undocumentedTypes(today, ledger, manual())) {
      ledger.forbidden(subject, "This type would become API, but no guide names it. Describe it there, or keep it out of "
          + "the signatures of the offered classes.");
    }
    Offer.compare(today, ledger, JavaApiTest::ifGone, JavaApiTest::ifForbidden);
  }

  @Test
  void onlyNewTypesNeedAPlaceInTheManual(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("api.txt"), "1 type kv.Old class\n" + Levels.OPEN + " type kv.Listed class\n");
    List<Offer> today = Stream.of("type kv.Old class", "type kv.Listed class", "type kv.Old$Named enum", "name kv.Name").map(Offer::of).toList();
    assertThat(undocumentedTypes(today, new Ledger(file), "Use `Old.Named`.")).containsExactly("type kv.Listed class", "name kv.Name");
  }

  @Test
  void aMethodWithAnInternalTypePromisesNeitherItselfNorItsOtherTypes() {
    Signatures clients = new Signatures(KvClients.class);

    assertThat(clients.offers()).map(Offer::subject).anyMatch(line -> line.contains(" connect(")).noneMatch(line -> line.contains(" ofNode("));
    assertThat(clients.mentioned()).containsOnly(KvClients.class.getName(), CoordinationClient.class.getName());
  }

  private static List<String> undocumentedTypes(List<Offer> today, Ledger ledger, String manual) {
    Set<String> words = Pattern.compile("\\W+").splitAsStream(manual).collect(Collectors.toSet());
    return today.stream().map(Offer::subject).filter(subject -> subject.matches("(type|name) .*"))
        .filter(subject -> ledger.find(subject).filter(Ledger.Line::isReleased).isEmpty())
        .filter(subject -> !words.contains(Signatures.classIn(subject).replaceFirst(".*[.$]", ""))).toList();
  }

  private static String manual() throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path page : UsersManual.pages()) {
      text.append(Files.readString(page));
    }
    return text.toString();
  }

  /** Includes all classes that the signatures lead to, except those that keep only their names. */
  private static List<Offer> signaturesOf(List<String> classNames, List<String> named) {
    SortedMap<String, List<Offer>> byClass = new TreeMap<>();
    Deque<String> pending = new ArrayDeque<>(classNames);
    while (!pending.isEmpty()) {
      String name = pending.pop();
      if (!byClass.containsKey(name) && !named.contains(name)) {
        publicClass(name).map(Signatures::new).ifPresent(signatures -> {
          byClass.put(name, signatures.offers());
          pending.addAll(signatures.mentioned());
        });
      }
    }
    return byClass.values().stream().flatMap(List::stream).toList();
  }

  /** A class that is gone offers nothing, so the comparison reports its lines. */
  private static Optional<Class<?>> publicClass(String name) {
    try {
      Class<?> type = Class.forName(name, false, JavaApiTest.class.getClassLoader());
      return Modifier.isPublic(type.getModifiers()) ? Optional.of(type) : Optional.empty();
    } catch (ClassNotFoundException _) {
      return Optional.empty();
    }
  }

  private static String ifGone(String kind) {
    return switch (kind) {
      case "type", "name" -> "Keep the type public, with its name and package. Keep the components of a record "
          + "too, because programs match them with patterns. For another form, add a new type.";
      case "extensible" -> "Programs implement or extend this type, so it must not become final or sealed.";
      case "extends", "case" -> "Programs use this in assignments and switches, so keep it.";
      default -> "Programs use this member, so keep its exact signature. If users gain by the change, delete this line, "
          + "and put the step into the changelog.";
    };
  }

  private static String ifForbidden(String kind) {
    return kind.equals("abstract")
        ? "Programs implement this type, and lack this method. Give it a default body, or put it into a new interface."
        : "Programs switch over this type without a default, so it is closed. Give the new request its own reply type.";
  }
}
