<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.flotilla</groupId>
    <artifactId>flotilla-parent</artifactId>
    <version>2.0.0</version>
    <relativePath>../../parent/pom.xml</relativePath>
  </parent>
  <artifactId>flotilla-simulation-engine</artifactId>
  <name>Flotilla simulation engine</name>
  <description>Whole clusters of the real actors in virtual time, with their laws and checkers.</description>

  <dependencies>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-kv-service</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-mapreduce</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
