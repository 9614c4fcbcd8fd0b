<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-conformance</artifactId>
  <name>Lazuli conformance</name>
  <description>Tests with the official Azure SDKs as clients.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-protocol</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-data-tables</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-blob</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-queue</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-common</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Tests named *IT start real clouds from the distribution, which is there from the package phase on. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <executions><execution>
          <goals><goal>integration-test</goal><goal>verify</goal></goals>
        </execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
