<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.example</groupId><artifactId>project</artifactId><version>1</version></parent>
  <artifactId>node</artifactId>

  <dependencies>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-node</artifactId></dependency>
  </dependencies>
</project>
