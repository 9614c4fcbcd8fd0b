<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-sample-order</artifactId>
  <name>Lazuli sample-order</name>
  <description>A workflow that charges, waits for a person, and ships or refunds.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>order</finalName>
  </build>
</project>
