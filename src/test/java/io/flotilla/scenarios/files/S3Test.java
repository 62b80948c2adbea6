package io.flotilla.scenarios.files;

import io.flotilla.scenarios.cluster.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.io.TempDir;

/** The S3 interface on one cluster of three nodes, which all groups of cases share. Its names soon spill to the disk. */
@Tag("slow")
@Tag("files")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class S3Test {
  /** Browsers find each name below localhost on this machine. */
  static final String DOMAIN = "s3.localhost";

  @TempDir
  static Path folder;
  private static FilesCluster shared;

  @BeforeAll
  static void start() {
    shared = FilesCluster.start(folder.resolve("data"), 3, LocalCluster.PATIENT, "flotilla.files.s3.silence-timeout=8 s",
        "flotilla.files.snapshot-step=5", "flotilla.files.lifecycle-day=500 ms", "flotilla.files.s3.domain=" + DOMAIN,
        "flotilla.files.lifecycle-step=2", "flotilla.kv.records-in-memory=64 KiB");
  }

  @AfterAll
  static void stop() {
    shared.close();
  }

  @Nested
  class SingleObjects extends ObjectCases {
    SingleObjects() {
      super(shared);
    }
  }

  @Nested
  class Listings extends ListingCases {
    Listings() {
      super(shared);
    }
  }

  @Nested
  class Uploads extends UploadCases {
    Uploads() {
      super(shared);
    }
  }

  @Nested
  class Appends extends AppendCases {
    Appends() {
      super(shared);
    }
  }

  @Nested
  class Folders extends FolderCases {
    Folders() {
      super(shared);
    }
  }

  @Nested
  class Access extends AccessCases {
    Access() {
      super(shared);
    }
  }

  @Nested
  class FromMinio extends MinioCases {
    FromMinio() {
      super(shared);
    }
  }

  @Nested
  class Comparison extends ComparisonCases {
    Comparison() {
      super(shared);
    }
  }

  @Nested
  class BadInput extends BadInputCases {
    BadInput() {
      super(shared);
    }
  }

  @Nested
  class Reference extends ReferenceCases {
    Reference() {
      super(shared);
    }
  }

  @Nested
  class NoEffect extends NoEffectCases {
    NoEffect() {
      super(shared);
    }
  }

  @Nested
  class ErrorElements extends ErrorElementCases {
    ErrorElements() {
      super(shared);
    }
  }

  @Nested
  class Retries extends RetryCases {
    Retries() {
      super(shared);
    }
  }

  @Nested
  class Versions extends VersionCases {
    Versions() {
      super(shared);
    }
  }

  @Nested
  class Locks extends LockCases {
    Locks() {
      super(shared);
    }
  }

  @Nested
  class PublicReading extends PublicCases {
    PublicReading() {
      super(shared);
    }
  }

  @Nested
  class Browsers extends BrowserCases {
    Browsers() {
      super(shared);
    }
  }

  @Nested
  class Tours extends TourCases {
    Tours() {
      super(shared);
    }
  }

  @Nested
  @Order(Integer.MAX_VALUE - 1)
  class Restart extends RestartCases {
    Restart() {
      super(shared);
    }
  }

  @Nested
  @Order(Integer.MAX_VALUE)
  class Failover extends AppendFailoverCases {
    Failover() {
      super(shared);
    }
  }
}
