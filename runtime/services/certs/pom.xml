<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-certs</artifactId>
  <name>Lazuli certificates</name>
  <description>Reloads, revokes and orders the certificates of a running cloud.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-service</artifactId></dependency>
    <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
