<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-servlet-jakarta</artifactId>
  <name>Lazuli servlet-jakarta</name>
  <description>The servlet container for jakarta.servlet.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-servlet</artifactId></dependency>
    <!-- Frameworks that find the API of CDI believe that they run in a full server. -->
    <dependency><groupId>org.eclipse.jetty.ee11</groupId><artifactId>jetty-ee11-annotations</artifactId><version>${jetty.version}</version>
      <exclusions>
        <exclusion><groupId>jakarta.enterprise</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>jakarta.inject</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>jakarta.interceptor</groupId><artifactId>*</artifactId></exclusion>
      </exclusions></dependency>
    <dependency><groupId>org.eclipse.jetty.ee11</groupId><artifactId>jetty-ee11-apache-jsp</artifactId><version>${jetty.version}</version></dependency>
    <dependency><groupId>org.eclipse.jetty.ee11.websocket</groupId><artifactId>jetty-ee11-websocket-jakarta-server</artifactId><version>${jetty.version}</version></dependency>
    <!-- Jetty's own choice of JSTL comes in one jar with a second implementation of JSP. -->
    <dependency><groupId>jakarta.servlet.jsp.jstl</groupId><artifactId>jakarta.servlet.jsp.jstl-api</artifactId><version>3.0.2</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.glassfish.web</groupId><artifactId>jakarta.servlet.jsp.jstl</artifactId><version>3.0.1</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- Compiles pages. -->
    <dependency><groupId>org.eclipse.jdt</groupId><artifactId>ecj</artifactId><version>${ecj.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- target/lib is the container's class path. The node's module copies it into the distribution. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions><execution>
          <id>libraries</id>
          <phase>package</phase>
          <goals><goal>copy-dependencies</goal></goals>
          <configuration>
            <includeScope>runtime</includeScope>
            <outputDirectory>${project.build.directory}/lib</outputDirectory>
            <useBaseVersion>true</useBaseVersion>
          </configuration>
        </execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
