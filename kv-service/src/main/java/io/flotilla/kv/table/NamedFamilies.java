package io.flotilla.kv.table;

import io.flotilla.kv.KvReply;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.row.TableNames;
import io.flotilla.kv.row.TableRules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The families that a request names. Each has the first place that names it, for the error message. */
final class NamedFamilies {
  private final Map<String, String> places = new LinkedHashMap<>();
  private boolean usesAll;

  NamedFamilies(String family) {
    places.put(family, "the family");
  }

  NamedFamilies(Mutation mutation) {
    for (int i = 0; i < mutation.checks().size(); i++) {
      addColumn(mutation.checks().get(i).column(), "the check at /if/" + i);
    }
    addSteps(mutation.steps(), "the step at /then/");
    addSteps(mutation.otherwise().orElse(List.of()), "the step at /else/");
  }

  NamedFamilies(RowFilter filter) {
    filter.columns().stream().filter(pattern -> pattern.contains(":"))
        .forEach(pattern -> addColumn(pattern, "the filter's columns"));
    filter.where().ifPresent(where -> addColumn(where.column(), "the filter's where"));
    usesAll = true;
  }

  private void addSteps(List<Mutation.RowStep> steps, String branch) {
    for (int i = 0; i < steps.size(); i++) {
      switch (steps.get(i)) {
        case Mutation.SetCell set -> addColumn(set.column(), branch + i);
        case Mutation.IncrementCell increment -> addColumn(increment.column(), branch + i);
        case Mutation.DeleteCells delete -> addColumn(delete.column(), branch + i);
        case Mutation.DeleteFamily(var family) -> places.putIfAbsent(family, branch + i);
        case Mutation.DeleteRow _ -> usesAll = true;
      }
    }
  }

  private void addColumn(String column, String place) {
    places.putIfAbsent(TableNames.familyOf(column), place);
  }

  Set<String> names() {
    return places.keySet();
  }

  /** Only the rules that the request needs, because they go into the log. Throws if the table lacks a family. */
  TableRules select(String table, TableRules all) {
    SortedMap<String, Family> selected = new TreeMap<>();
    places.forEach((family, place) -> {
      if (!all.families().containsKey(family)) {
        throw TableException.of(new KvReply.Invalid("%s: the table '%s' has no family '%s', only %s"
            .formatted(place, table, family, String.join(", ", all.families().keySet()))));
      }
      selected.put(family, all.families().get(family));
    });
    return usesAll ? all : new TableRules(selected, all.nowMicros());
  }
}
