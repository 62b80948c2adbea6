package com.example.stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.embedded.MachineGroup;
import io.flotilla.junit.FlotillaTest;
import io.flotilla.junit.MachineVersion;
import io.flotilla.junit.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("clients")
@FlotillaTest(nodes = 3, machines = @FlotillaTest.Machine(name = "stock", type = Stock.class))
class StockTest {
  @Test
  void theStockSurvivesItsLeaderAndIsNeverNegative(TestCluster cluster) {
    cluster.embedded("n1").group("stock").propose(Stock.change(5)).join();
    cluster.crash(cluster.leaderOfGroup("stock_1"));

    MachineGroup stock = cluster.embedded(cluster.leaderOfGroup("stock_1")).group("stock");
    assertThat(Stock.itemsIn(stock.propose(Stock.change(-3)).join())).isEqualTo(2);
    assertThatThrownBy(stock.propose(Stock.change(-3))::join).hasMessageContaining("only 2 items are left");
  }

  @Test
  @FlotillaTest(nodes = 1, machines = @FlotillaTest.Machine(name = "stock", type = Stock.class))
  @MachineVersion(name = "stock", version = Stock.VERSION)
  void theSecondVersionCanClearTheStock(TestCluster cluster) {
    MachineGroup stock = cluster.embedded("n1").group("stock");
    stock.propose(Stock.change(5)).join();

    stock.awaitVersion(2).join();
    assertThat(Stock.itemsIn(stock.withMinVersion(2).propose(Stock.clear()).join())).isZero();
  }
}
