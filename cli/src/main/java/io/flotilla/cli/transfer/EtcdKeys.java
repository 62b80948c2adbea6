package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.text.Quantities;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the output of {@code etcdctl get -w json}. etcdctl leaves out each field that is empty or 0, even a value. */
final class EtcdKeys {
  private final Selection selection;
  private boolean hasValues;

  EtcdKeys(Selection selection) {
    this.selection = selection;
  }

  void read(JsonDocument document) throws IOException {
    document.beginObject();
    ObjectNode facts = JSON.createObjectNode();
    for (Optional<String> field = document.nextField(); field.isPresent(); field = document.nextField()) {
      switch (field.get()) {
        case "kvs" -> document.forEachEntry(this::add);
        case "header", "more", "count" -> facts.set(field.get(), document.nextValue());
        default -> throw document.refused("unknown field %s: must be one of header, kvs, more, count"
            .formatted(Fields.quoted(field.get())));
      }
    }
    requireComplete(document, facts);
  }

  private void requireComplete(JsonDocument document, JsonNode facts) throws BadFileException {
    if (facts.path("more").asBoolean(false)) {
      throw document.refused("\"more\":true, so etcd has returned only a part of the keys; run etcdctl without --limit");
    }
    if (facts.path("count").asLong(0) > document.entries()) {
      throw document.refused("\"count\":%s, but the input has %s; if you have removed some, remove \"count\" too"
          .formatted(facts.path("count").asLong(0), Quantities.count(document.entries(), "entry", "entries")));
    }
    if (document.entries() > 0 && !hasValues) { // Otherwise --overwrite would empty all these keys.
      throw document.refused("no entry has a value; run etcdctl without --keys-only, or add \"value\":\"\" if all are empty");
    }
  }

  private void add(String place, JsonNode json) throws IOException {
    Fields entry = Fields.of(place, json);
    entry.allowOnly("key", "value", "lease", "version", "create_revision", "mod_revision");
    byte[] key = entry.base64("key");
    byte[] value = entry.has("value") ? entry.base64("value") : new byte[0];
    hasValues |= entry.has("value");
    boolean hasLease = JsonDocument.isSet(json, "lease");
    if (selection.takes(key, hasLease)) {
      selection.add(new Entry(place, entry.keyOf("key", key), value), hasLease);
    }
  }
}
