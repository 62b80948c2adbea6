<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- Only fetches YCSB for benchmarks/ycsb, which runs the sources in this folder directly. Not part of the build. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.flotilla</groupId>
  <artifactId>flotilla-benchmarks-ycsb-bindings</artifactId>
  <version>1.3.0</version>
  <packaging>pom</packaging>

  <dependencies>
    <dependency><groupId>site.ycsb</groupId><artifactId>core</artifactId><version>0.17.0</version></dependency>
  </dependencies>
</project>
