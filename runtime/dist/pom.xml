<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-dist</artifactId>
  <packaging>pom</packaging>
  <name>Lazuli dist</name>
  <description>The packages that install, made and tested in the profiles dist and long.</description>

  <dependencies>
    <!-- Makes the distribution be built before. The tests know nothing but the packages. -->
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-node</artifactId><version>${project.version}</version>
      <type>pom</type><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <properties>
    <lazuli.packages.skip>true</lazuli.packages.skip>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version>
        <executions><execution>
          <phase>package</phase>
          <goals><goal>run</goal></goals>
          <configuration>
            <skip>${lazuli.packages.skip}</skip>
            <target>
              <exec executable="sh" dir="${project.basedir}" failonerror="true">
                <arg value="make-packages"/><arg value="${project.version}"/>
              </exec>
            </target>
          </configuration>
        </execution><execution>
          <!-- These tests run after those of runtime/system-tests, which lists what was skipped before. -->
          <id>skipped-tests</id>
          <phase>post-integration-test</phase>
          <goals><goal>run</goal></goals>
          <configuration>
            <skip>${lazuli.packages.skip}</skip>
            <target><concat><fileset dir="${lazuli.test.skipped}" erroronmissingdir="false"/></concat></target>
          </configuration>
        </execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <executions><execution><goals><goal>testCompile</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <executions><execution>
          <goals><goal>integration-test</goal><goal>verify</goal></goals>
          <configuration><skip>${lazuli.packages.skip}</skip></configuration>
        </execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>dist</id>
      <properties><lazuli.packages.skip>false</lazuli.packages.skip><lazuli.test.tags/></properties>
    </profile>
    <profile>
      <id>long</id>
      <activation><property><name>lazuli.fault.long</name></property></activation>
      <properties><lazuli.packages.skip>false</lazuli.packages.skip></properties>
      <dependencies>
        <!-- Makes these tests wait for those of whole clouds, some of which measure. -->
        <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-system-tests</artifactId><version>${project.version}</version>
          <type>pom</type><scope>provided</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
