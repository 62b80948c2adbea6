package io.flotilla.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.port.budget.FairBudget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReservationsTest {
  private long nanos;
  private final S3Budgets budgets = S3Budgets.of(256 << 20, 1 << 20, 1, Duration.ZERO, () -> nanos);
  private final List<String> disconnected = new ArrayList<>();

  private Reservations request(String name) {
    Reservations memory = new Reservations(budgets, () -> disconnected.add(name));
    memory.logIn(name);
    return memory;
  }

  @Test
  void aBodyThatStillArrivesBlocksNoListing() throws IOException {
    Runnable listing = () -> {
      try (Reservations memory = request("alice")) {
        memory.reserveDocument(4 << 20);
      }
    };
    InputStream slow = new ByteArrayInputStream(new byte[2 << 20]) {
      @Override
      public synchronized int read(byte[] bytes, int offset, int length) {
        listing.run();
        assertThat(budgets.arriving().heldBytes()).isEqualTo(pos);
        return super.read(bytes, offset, length);
      }
    };
    try (Reservations memory = request("alice")) {
      assertThat(memory.receive(slow, 2 << 20)).hasSize(2 << 20);
      assertThatThrownBy(listing::run).hasMessageContaining("overloaded");
    }
    listing.run();
  }

  @Test
  void theSmallestPoolAllowsOneCopyAtATime() {
    try (Reservations first = request("alice")) {
      first.reserveCopy(1);
      assertThatThrownBy(() -> request("bob").reserveCopy(1)).hasMessageContaining("too many copies of parts");
    }
    request("bob").reserveCopy(1);
  }

  @Test
  void anUploadLosesItsPlaceIfItWaitsForItsClientButNotIfItWaitsForTheStore() {
    Reservations upload = request("alice");
    upload.reserveUpload(1 << 20);
    nanos += FairBudget.STALL.toNanos();
    assertThatThrownBy(() -> request("bob").reserveUpload(1 << 20)).hasMessageContaining("too many large uploads");

    upload.onWait();
    nanos += FairBudget.STALL.toNanos();
    request("bob").reserveUpload(1 << 20);

    assertThat(disconnected).containsExactly("alice");
  }
}
