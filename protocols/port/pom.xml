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
  <artifactId>flotilla-port</artifactId>
  <name>Flotilla port</name>
  <description>What the ports for clients share: accepting, limits, TLS, the clean stop, and the framing of HTTP/1.1.</description>

  <dependencies>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-cluster</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
  </dependencies>
</project>
