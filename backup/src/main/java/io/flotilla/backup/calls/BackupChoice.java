package io.flotilla.backup.calls;

import java.util.List;
import java.util.Optional;

/**
 * What a client wants in a backup, in addition to the keys and the names.
 *
 * @param keysOnly whether the backup may lack the state of the application's own services
 * @param parts the names of {@code BackupPart}s, or only "all". Empty for a client that knows no parts
 */
public record BackupChoice(boolean keysOnly, boolean withoutTree, boolean withoutEtcd, Optional<List<String>> parts) {}
