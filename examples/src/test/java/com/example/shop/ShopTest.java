package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.junit.FlotillaTest;
import io.flotilla.junit.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("clients")
@FlotillaTest(nodes = 3)
class ShopTest {
  @Test
  void anOrderIsSoldOnceAlthoughTheLeaderCrashes(TestCluster cluster) {
    Shop shop = new Shop(cluster.client());
    cluster.client().put("stock/lamp", "2");
    assertThat(shop.sell("a", "lamp")).isEqualTo("a: one lamp, 1 left");

    cluster.crash(cluster.leaderOf("stock/lamp"));

    assertThat(shop.sell("a", "lamp")).isEqualTo("a: one lamp, 1 left");
    assertThat(shop.sell("b", "lamp")).isEqualTo("b: one lamp, 0 left");
    assertThatThrownBy(() -> shop.sell("c", "lamp")).hasMessage("lamp is sold out");
  }
}
