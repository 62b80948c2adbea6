<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.flotilla</groupId>
  <artifactId>flotilla-http-api</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>
  <name>Flotilla node, by its former name</name>
  <description>In version 1.0.0, this artifact had the whole node. A project that depends on it gets flotilla-node.</description>

  <distributionManagement>
    <relocation>
      <artifactId>flotilla-node</artifactId>
      <message>flotilla-node has the same classes, together with flotilla-rest and flotilla-s3</message>
    </relocation>
  </distributionManagement>

  <build>
    <plugins>
      <!-- Otherwise "mvn spotless:apply" does not find the plugin, because Maven looks for it in this module. -->
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version></plugin>
    </plugins>
  </build>
</project>
