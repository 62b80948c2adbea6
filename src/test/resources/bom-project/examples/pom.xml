<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.example</groupId><artifactId>project</artifactId><version>1</version></parent>
  <artifactId>examples</artifactId>

  <dependencies>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-client</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-persistence</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-actors</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-cluster</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-kv-service</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-mapreduce</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-zookeeper</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-file-store</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-embedded</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-junit</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-pekko-lease</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-spring</artifactId></dependency>
  </dependencies>
</project>
