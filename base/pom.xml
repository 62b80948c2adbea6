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
  <artifactId>flotilla-base</artifactId>
  <name>Flotilla base</name>
  <description>What all modules share: codecs, settings, texts, background work and access to the operating system.</description>

  <properties>
    <surefire.jit>-XX:TieredStopAtLevel=1</surefire.jit>
  </properties>

  <dependencies>
    <!-- Only for Typesafe Config and SLF4J, in the versions that Pekko needs. -->
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-slf4j_${scala.binary}</artifactId></dependency>
  </dependencies>
</project>
