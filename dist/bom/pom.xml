<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- It has no parent, because a project that imports it would also get the versions of Flotilla's test libraries. -->
  <groupId>io.flotilla</groupId>
  <artifactId>flotilla-bom</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>
  <name>Flotilla bill of materials</name>
  <description>Gives all of Flotilla's libraries the same version in a project that imports it.</description>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-base</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-persistence</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-actors</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-kv-service</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-mapreduce</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-zookeeper</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-etcd</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-file-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-port</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-simulation-engine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-rest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-pekko-lease</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-spring</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- Otherwise "mvn spotless:apply" does not find the plugin, because Maven looks for it in this module. -->
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version></plugin>
    </plugins>
  </build>
</project>
