package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.backup.BackupReader;
import io.flotilla.http.Problem;
import io.flotilla.metrics.ProcessMetrics;
import io.flotilla.node.NodeMain;
import io.flotilla.s3.S3Settings;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeClassesTest {
  @Test
  void flotillaNodeHasTheWholeNode() {
    assertThat(List.of(BackupReader.class, Problem.class, ProcessMetrics.class, NodeMain.class, S3Settings.class))
        .allSatisfy(type -> assertThat(type.getDeclaredMethods()).isNotEmpty());
    assertThat(List.of("/flotilla-node.conf", "/logback.xml", "/console/main.js")).allMatch(name -> NodeMain.class.getResource(name) != null);
  }
}
