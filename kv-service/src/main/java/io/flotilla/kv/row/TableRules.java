package io.flotilla.kv.row;

import io.flotilla.codec.Since;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides which versions are garbage. Each request carries these rules, so a replica needs neither the table's
 * definition, which may be in another group, nor a clock.
 *
 * @param nowMicros the client's time of day
 */
@Since(2)
public record TableRules(SortedMap<String, Family> families, long nowMicros) {
  /** For a family that was added after the client had read the definition. */
  private static final Family LOOSEST = Family.keeping(TableLimits.MAX_VERSIONS);

  public TableRules {
    families = Collections.unmodifiableSortedMap(new TreeMap<>(families));
    TableNames.checkTimestamp(nowMicros);
  }

  /** Checks the families of a definition, and returns a copy. */
  public static SortedMap<String, Family> checked(Map<String, Family> families) {
    TableNames.require(!families.isEmpty() && families.size() <= TableLimits.MAX_FAMILIES,
        "a table must have 1 to %d families, not %d", TableLimits.MAX_FAMILIES, families.size());
    families.keySet().forEach(TableNames::checkFamily);
    return Collections.unmodifiableSortedMap(new TreeMap<>(families));
  }

  /** The versions of this column that are not garbage. */
  public StoredColumn live(String column, StoredColumn stored) {
    Family family = families.getOrDefault(TableNames.familyOf(column), LOOSEST);
    long oldest = family.maxAge().map(age -> nowMicros - TimeUnit.MICROSECONDS.convert(age)).orElse(0L);
    return stored.within(oldest, TableNames.NO_END, family.versions());
  }
}
