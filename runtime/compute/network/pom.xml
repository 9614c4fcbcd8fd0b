<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-network</artifactId>
  <name>Lazuli networks</name>
  <description>Gives each sandbox a network of its own, and decides what it reaches.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-host</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-gateway</artifactId></dependency>
    <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
