package io.flotilla.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The enclosing class has no cluster, so only the annotation connects the nested ones. */
@Tag("slow")
@Tag("clients")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Execution(ExecutionMode.SAME_THREAD)
class SharedClusterTest {
  @Nested
  @Order(1)
  @FlotillaTest
  @SharedCluster
  class First {
    @Test
    void leavesDataAndACrashedNode(TestCluster cluster) {
      assertThat(cluster.client().add("classes", 1)).isEqualTo(1);
      cluster.crash("n1");
    }
  }

  @Nested
  @Order(2)
  @FlotillaTest
  @SharedCluster
  class Second {
    @Test
    void findsTheData(TestCluster cluster) {
      assertThat(cluster.client().add("classes", 1)).isEqualTo(2);
    }

    @Test
    @FlotillaTest
    void anAnnotatedMethodHasItsOwnCluster(TestCluster cluster) {
      assertThat(cluster.client().get("classes")).isEmpty();
    }
  }

  @SharedCluster
  static class WithoutCluster {}

  @Test
  void theAnnotationAloneIsRefused() {
    assertThatThrownBy(() -> ClusterSpec.of(WithoutCluster.class)).hasMessageContaining("same class as @SharedCluster");
  }
}
