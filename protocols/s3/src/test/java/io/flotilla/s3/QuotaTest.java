package io.flotilla.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class QuotaTest {
  @Test
  void aBodyThatStillArrivesBlocksNoListing() throws IOException {
    DocumentBudget budget = new DocumentBudget(256 << 20, Duration.ZERO);
    Runnable listing = () -> {
      try (DocumentBudget.Share share = budget.newShare()) {
        share.working().reserve(4 << 20);
      }
    };
    InputStream slow = new ByteArrayInputStream(new byte[2 << 20]) {
      @Override
      public synchronized byte[] readAllBytes() {
        listing.run();
        return super.readAllBytes();
      }
    };
    try (DocumentBudget.Share share = budget.newShare()) {
      assertThat(share.receive(slow, 2 << 20)).hasSize(2 << 20);
      assertThatThrownBy(listing::run).hasMessageContaining("overloaded");
    }
    listing.run();
  }

  @Test
  void theSmallestPoolAllowsOneCopyAtATime() {
    Quota copies = UploadCalls.copyQuota(1 << 20, Duration.ZERO);
    try (Quota.Share first = copies.newShare()) {
      first.reserve(1);
      assertThatThrownBy(() -> copies.newShare().reserve(1)).hasMessageContaining("too many copies of parts");
    }
    copies.newShare().reserve(1);
  }
}
