<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-conformance</artifactId>
  <name>Lazuli conformance</name>
  <description>Tests with the official Azure SDKs as clients.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-protocol</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-journal</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-data-tables</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-blob</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-queue</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-common</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <!-- Its driver is large. It belongs in no module that the launcher builds. -->
    <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><version>1.60.0</version><scope>test</scope></dependency>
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
  <profiles>
    <!-- Each of these fault runs takes minutes. -Dlazuli.fault.long adds them all; -Dit.test=NAME runs one. -->
    <profile>
      <id>without-long-fault-runs</id>
      <activation><property><name>!lazuli.fault.long</name></property></activation>
      <build><plugins><plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <configuration><excludes>
          <exclude>**/DamageRunIT.java</exclude>
          <exclude>**/EntityIT.java</exclude>
          <exclude>**/FaultRunIT.java</exclude>
          <exclude>**/NodeFaultIT.java</exclude>
          <exclude>**/UpdateIT.java</exclude>
          <exclude>**/GrowAndShrinkIT.java</exclude>
          <exclude>**/NodeExitIT.java</exclude>
          <exclude>**/RecoverIT.java</exclude>
          <exclude>**/WrongClockIT.java</exclude>
          <!-- The plugin's default, which this list replaces. -->
          <exclude>**/*$*</exclude>
        </excludes></configuration>
      </plugin></plugins></build>
    </profile>
  </profiles>
</project>
