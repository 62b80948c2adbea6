/**
 * Checks that programs and data of a released commit keep working. What was recorded from the releases is in
 * {@code src/test/compatibility}. Start with {@code StoredFormatsTest} and {@code Ledger}.
 */
package io.flotilla.scenarios.compatibility;
