<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-sample-word-count</artifactId>
  <name>Lazuli sample-word-count</name>
  <description>A worker role that counts words.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-queue</artifactId></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-common</artifactId></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId></dependency>
    <!-- The feeder logs nothing; without this SLF4J would say so. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>word-count</finalName>
    <plugins>
      <!-- What the feeder needs to run in a JVM of its own, as an outside client does. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions><execution>
          <id>feeder-libraries</id>
          <phase>package</phase>
          <goals><goal>copy-dependencies</goal></goals>
          <configuration>
            <includeScope>runtime</includeScope>
            <outputDirectory>${project.build.directory}/feeder-lib</outputDirectory>
          </configuration>
        </execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
