<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-spec</artifactId>
  <name>Lazuli spec</name>
  <description>Describes roles: their records, the parser of service.conf, and the messages about their instances.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-kernel</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-net</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-packing</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-api</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-support</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-typed_${scala.binary.version}</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
