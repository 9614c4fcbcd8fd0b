<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-bench</artifactId>
  <name>Lazuli bench</name>
  <description>Benchmarks, run by hand.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-node</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-gateway</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-cart</artifactId></dependency>
    <!-- The peer of the entities: plain Pekko on PostgreSQL. -->
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-persistence-jdbc_${scala.binary.version}</artifactId><version>1.1.1</version></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-serialization-jackson_${scala.binary.version}</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>runtime</scope></dependency>
    <!-- The peers of the workflows. -->
    <dependency><groupId>dev.dbos</groupId><artifactId>transact</artifactId><version>1.1.0-m6</version></dependency>
    <dependency><groupId>io.temporal</groupId><artifactId>temporal-sdk</artifactId><version>1.38.0</version></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId></dependency>
  </dependencies>
</project>
