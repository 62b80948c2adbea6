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
  <artifactId>flotilla-simulation</artifactId>
  <name>Flotilla simulation</name>
  <description>The engine with Flotilla's own scenarios and swarms, and the theatre's recorder.</description>

  <properties>
    <!-- Players and MutantsTest limit the work to two runs at a time. With only two threads, one of them would just wait for the other. -->
    <surefire.max-threads>4</surefire.max-threads>
  </properties>

  <dependencies>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-simulation-engine</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-zookeeper</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-etcd</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-backup</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-client</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
