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
  <artifactId>flotilla-embedded</artifactId>
  <name>Flotilla embedded</name>
  <description>A node inside an application, with the application's own state machines.</description>

  <properties>
    <surefire.jit>-XX:TieredStopAtLevel=1</surefire.jit>
  </properties>

  <dependencies>
    <!-- The application chooses and configures the logging backend, and has its own command line. -->
    <dependency>
      <groupId>io.flotilla</groupId><artifactId>flotilla-node</artifactId><version>${project.version}</version>
      <classifier>library</classifier>
      <exclusions>
        <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>info.picocli</groupId><artifactId>picocli</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
