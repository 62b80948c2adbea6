<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- Only fetches libraries for benchmarks/mapreduce and s3a, which compile the sources in this folder. Not part of the build. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.flotilla</groupId>
  <artifactId>flotilla-benchmarks-spark</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>

  <!-- The manual shows the results of these versions. -->
  <properties>
    <hadoop.version>3.4.1</hadoop.version>
    <spark.version>4.0.0</spark.version>
  </properties>

  <dependencies>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId><version>${hadoop.version}</version></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><version>${hadoop.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.apache.spark</groupId><artifactId>spark-core_2.13</artifactId><version>${spark.version}</version></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Only for benchmarks/mapreduce. -->
      <id>dataframes</id>
      <dependencies>
        <dependency><groupId>org.apache.spark</groupId><artifactId>spark-sql_2.13</artifactId><version>${spark.version}</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Only for benchmarks/s3a, because hadoop-aws brings AWS's SDK as one jar of over 500 MB. -->
      <id>s3a</id>
      <dependencies>
        <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-aws</artifactId><version>${hadoop.version}</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- What the sources in s3a need: Hadoop's tests of a file system, with their versions of JUnit and AssertJ. -->
      <id>contracts</id>
      <dependencies>
        <dependency>
          <groupId>org.apache.hadoop</groupId><artifactId>hadoop-common</artifactId><version>${hadoop.version}</version><type>test-jar</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version></dependency>
        <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.12.2</version></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
