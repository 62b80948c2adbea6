package io.flotilla.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.build.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the links in the checkout. {@code ArchiveTest} checks them in the archive, which lacks most sources. */
class ManualLinksTest {
  @Test
  void eachLinkOfTheCheckoutWorks() throws IOException {
    assertThat(Links.brokenIn(Checkout.HOME, Checkout.files())).isEmpty();
  }

  @Test
  void aMissingFileOrHeadingIsFound(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("a.md"), "# A node's `heap`\n[1](#a-nodes-heap) [2](a.md) [3](b.md) [4](a.md#disk)");

    assertThat(Links.brokenIn(folder)).containsExactly("a.md: ](b.md)", "a.md: ](a.md#disk)");
  }
}
