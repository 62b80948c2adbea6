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
  <artifactId>flotilla-pekko-lease</artifactId>
  <name>Flotilla lease for Pekko</name>
  <description>The Lease of Pekko Coordination.</description>

  <properties>
    <surefire.jit>-XX:TieredStopAtLevel=1</surefire.jit>
  </properties>

  <dependencies>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-client</artifactId></dependency>
    <!-- The application brings Pekko, whose modules must all have one version and one Scala version. -->
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-coordination_${scala.binary}</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster-tools_${scala.binary}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-junit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
