/**
 * Checks that programs and data of a released commit keep working. What was recorded from the releases is in
 * {@code src/test/compatibility}.
 *
 * <ul>
 * <li>{@code StoredFormatsTest}, {@code JavaApiTest} and {@code CommandsAndRoutesTest} each compare the code with a
 *     {@code Ledger}, a list to which lines are only added.
 * <li>{@code GoldenFolderTest} and {@code ExchangesTest} replay recorded {@code Exchange}s against real nodes.
 * <li>{@code GoldenMachineTest} opens the folder of an embedded node with a user's state machine.
 * <li>{@code ReleasedExamplesTest} and {@code ReleasedConfigurationTest} use the unchanged files of a release.
 * <li>{@code Recorder} creates the files of a level once, and {@code ReleasedFilesTest} keeps them unchanged.
 * </ul>
 */
package io.flotilla.scenarios.compatibility;
