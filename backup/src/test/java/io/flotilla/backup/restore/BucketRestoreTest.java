package io.flotilla.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.files.namespace.StoredObject;
import io.flotilla.files.namespace.Version;
import io.flotilla.files.rules.Traits;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BucketRestoreTest {
  @Test
  void aRestoreCutsAHugeObjectIntoFewEnoughPieces() {
    List<Piece> tebibyte = LongStream.range(0, 16_384).mapToObj(chunk -> new Piece(chunk, 0, 64 << 20)).toList();

    assertThat(BucketRestore.cut(versionOf(tebibyte.subList(0, 2))).pieces()).hasSize(32);
    assertThat(BucketRestore.cut(versionOf(tebibyte.subList(0, 3_000))).pieces()).hasSizeLessThan(14_000);
    assertThat(BucketRestore.cut(versionOf(tebibyte)).pieces()).isEqualTo(tebibyte);
  }

  private static SavedRecord.SavedVersion versionOf(List<Piece> pieces) {
    ObjectInfo info = new ObjectInfo(1, Piece.lengthOf(pieces), 0, "", Optional.empty(), new TreeMap<>());
    return new SavedRecord.SavedVersion("k",
        new Version.StoredVersion(new StoredObject(info, pieces, 0), false, Traits.NONE, List.of(), 0), Optional.empty());
  }
}
