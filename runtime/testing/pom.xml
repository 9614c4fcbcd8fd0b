<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-testing</artifactId>
  <name>Lazuli testing</name>
  <description>Clouds for tests, in the JVM of a test or as processes. They are no part of the distribution.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-node</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-cli</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId></dependency>
  </dependencies>
</project>
