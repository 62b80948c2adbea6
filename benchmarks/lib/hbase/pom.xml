<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- Only fetches libraries for benchmarks/applications, which compiles the source in this folder. Not part of the build. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.flotilla</groupId>
  <artifactId>flotilla-benchmarks-hbase</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>

  <!-- The manual shows the results of this HBase. SLF4J has the version that HBase uses. -->
  <dependencies>
    <dependency><groupId>org.apache.hbase</groupId><artifactId>hbase-server</artifactId><version>2.6.4-hadoop3</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-reload4j</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
