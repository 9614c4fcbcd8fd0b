<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-cli</artifactId>
  <name>Lazuli cli</name>
  <description>The command line.</description>

  <dependencies>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <!-- Only what needs none of its libraries: the command line starts fast. -->
    <dependency>
      <groupId>io.lazuli</groupId>
      <artifactId>lazuli-kernel</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-api</artifactId></dependency>
    <!-- Without what its package io.lazuli.backup.service needs, which only a node loads. -->
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-backup</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-client</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sync</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-packing</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-net</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
