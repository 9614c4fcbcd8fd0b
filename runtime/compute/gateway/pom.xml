<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-gateway</artifactId>
  <name>Lazuli gateway</name>
  <description>Passes web requests on to the instances of web roles.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-kernel</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-security</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-spec</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-api</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-service</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster-typed_${scala.binary.version}</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
