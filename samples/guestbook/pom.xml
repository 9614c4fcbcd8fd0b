<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-sample-guestbook</artifactId>
  <name>Lazuli sample-guestbook</name>
  <description>A web role where people sign with a picture, and a queue role that makes thumbnails.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.json</groupId><artifactId>json</artifactId><version>20260814</version></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>guestbook</finalName>
    <plugins>
      <!-- A role package carries its libraries as lib/*.jar. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions><execution>
          <id>libraries</id>
          <phase>prepare-package</phase>
          <goals><goal>copy-dependencies</goal></goals>
          <configuration>
            <includeScope>runtime</includeScope>
            <stripVersion>true</stripVersion>
            <outputDirectory>${project.build.outputDirectory}/lib</outputDirectory>
          </configuration>
        </execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
