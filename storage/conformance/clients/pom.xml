<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries of ./run. This is no module of the build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.lazuli</groupId>
  <artifactId>lazuli-clients</artifactId>
  <version>0</version>

  <dependencies>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-blob-batch</artifactId><version>12.31.0</version>
      <exclusions><exclusion><groupId>com.azure</groupId><artifactId>azure-core-http-netty</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId><version>1.1.7</version></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-azure</artifactId><version>3.4.2</version></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-common</artifactId><version>3.4.2</version></dependency>
  </dependencies>
</project>
