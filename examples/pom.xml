<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.flotilla</groupId>
    <artifactId>flotilla-parent</artifactId>
    <version>2.0.0</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>
  <artifactId>flotilla-examples</artifactId>
  <name>Flotilla examples</name>
  <description>A MapReduce job, and a program that uses the store, as users write them.</description>

  <properties>
    <surefire.jit>-XX:TieredStopAtLevel=1</surefire.jit>
  </properties>

  <dependencies>
    <!-- Provided: a cluster has these classes, the jar needs only its own. -->
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-kv-service</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-mapreduce</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-client</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <!-- A name without a version, for the guide. -->
    <finalName>flotilla-examples</finalName>
  </build>
</project>
