package io.flotilla.simulation.scenario.files;

import io.flotilla.simulation.scenario.Scenario;
import java.util.List;

/** The scenarios of the file store. */
public final class FileScenarios {
  private FileScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        new Scenario("FS1", "FailureInPut", WriteScenarios::failureInPut),
        new Scenario("FS2", "PutAfterSeal", WriteScenarios::putAfterSeal),
        new Scenario("FS3", "SlowReadOfDeletedObject", WriteScenarios::slowRead),
        new Scenario("FS4", "UploadsAndConditions", WriteScenarios::uploadsAndConditions),
        new Scenario("FS5", "LateJoinOfChain", ChainScenarios::lateJoin),
        new Scenario("FS6", "WipeDuringDrain", ChainScenarios::wipeDuringDrain),
        new Scenario("FS7", "ChunksAfterJoinAndLoss", ChainScenarios::joinAndLoss),
        new Scenario("FS8", "BlocksRot", DiskScenarios::blocksRot),
        new Scenario("FS9", "ChunkDisksFill", DiskScenarios::disksFill),
        new Scenario("FS10", "ForeignChunkFolder", DiskScenarios::foreignFolder),
        new Scenario("FS11", "BytesAfterSeal", WriteScenarios::bytesAfterSeal),
        new Scenario("FS12", "RepeatedRecords", AppendScenarios::repeatedRecords),
        new Scenario("FS13", "RenameAndSnapshot", FolderScenarios::renameAndSnapshot),
        new Scenario("FS14", "ChangesDuringSnapshot", FolderScenarios::changesDuringSnapshot),
        new Scenario("FS15", "LateDestruction", LateDestruction::play),
        new Scenario("FS16", "LostPiece", DiskScenarios::lostPiece),
        new Scenario("FS17", "WrongClock", ClockScenario::play),
        new Scenario("FS18", "SlowBackupOfFiles", BackupOfFiles::slowBackup),
        new Scenario("FS19", "RestoredBucket", BackupOfFiles::restoreBucket),
        new Scenario("FS20", "RightsToLock", world -> new LockRightsScenario(world).play()),
        new Scenario("FS21", "RenameWithOldVersions", FolderScenarios::renameWithOldVersions),
        new Scenario("FS22", "ChunkDiskHangs", DiskScenarios::diskHangs),
        new Scenario("FS23", "QuotasOfBuckets", world -> new QuotaScenario(world).play()),
        new Scenario("FS24", "SmallObjectsMove", DiskScenarios::smallObjectsMove));
  }

  public static Scenario swarm() {
    return new Scenario("SWARM14", "Files", world -> new FileSwarm(world).play());
  }

  public static Scenario versionSwarm() {
    return new Scenario("SWARM21", "Versions", world -> new VersionSwarm(world).play());
  }
}
