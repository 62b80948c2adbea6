/**
 * Checks that programs and data of a released commit keep working. What was recorded from the releases is in
 * {@code src/test/compatibility}.
 *
 * <ul>
 * <li>{@code StoredFormatsTest}, {@code JavaApiTest} and {@code CommandsAndRoutesTest} each compare the code with a
 *     {@code Ledger}, a list of what each level has added.
 * <li>{@code GoldenFolderTest} and {@code ExchangesTest} replay recorded {@code Exchange}s against real nodes.
 * <li>Each golden folder is also raised to today's level, and restarted.
 * <li>{@code GoldenMachineTest} opens the folder of an embedded node with a user's state machine.
 * <li>{@code GoldenQuarantineTest} opens the folders of three nodes, one of which has a quarantined replica.
 * <li>{@code GoldenContentsTest} proves that a folder has the records of its level. {@code GoldenBackupTest} restores its backups.
 * <li>{@code ReleasedExamplesTest} and {@code ReleasedConfigurationTest} use the unchanged files of the last release.
 * <li>{@code Recorder} creates the files of a level once, and {@code ReleasedFilesTest} keeps them unchanged.
 * </ul>
 *
 * <p>Each line of a ledger begins with the level that introduced it, and may be deleted until that level is released.
 * {@code formats.txt} has each encoded record, case, enum constant and Kryo id, the hand-written formats, and the effects
 * of a sample log. {@code RetiredTypes} explains how a message leaves it.
 * {@code commands.txt} has each route, command, option and default. To add a class to {@code api.txt},
 * name it in {@code OfferedClasses}, or import it in an example. Unlike japicmp's comparison of jars, a list also works in
 * a source archive, and a review shows each new promise as a line.
 *
 * <p>A level's {@code data.zip} is the folder of a node that was killed during a job, a move and a transaction. It has the
 * data of each service, in snapshots and in the logs after them. That node's backups must still verify and restore.
 *
 * <p>{@code mvn test} checks the ledgers and the settings, and {@code mvn verify} the folders and backups. The area
 * {@code release} replays the exchanges and examples, upgrades a running cluster of the last release and stopped clusters of older
 * ones, and builds a project that imports the bill of materials. It builds each commit that it needs once, into
 * {@code ~/.cache/flotilla/releases} (or below {@code $XDG_CACHE_HOME}), which you can delete at any time. Without the git
 * history, those tests are skipped. {@code -Dflotilla.release.N=DIR} names a checkout of level N that is already built.
 */
package io.flotilla.scenarios.compatibility;
