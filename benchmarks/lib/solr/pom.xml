<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- Only fetches libraries for benchmarks/solr, which runs the source in this folder directly. Not part of the build. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.flotilla</groupId>
  <artifactId>flotilla-benchmarks-solr</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>

  <!-- The manual shows the results of this version. -->
  <dependencies>
    <!-- Solr's server with Jetty. Maven Central does not have Solr's start scripts. -->
    <dependency><groupId>org.apache.solr</groupId><artifactId>solr-test-framework</artifactId><version>9.10.1</version></dependency>
  </dependencies>
</project>
