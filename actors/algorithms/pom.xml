<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.starling</groupId>
    <artifactId>starling</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>starling-algorithms</artifactId>
  <name>Starling algorithms</name>
  <description>The algorithms beyond the kernel's, with their protocols, compressors, robust rules and graphs.</description>

  <dependencies>
    <dependency>
      <groupId>dev.starling</groupId>
      <artifactId>starling-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.starling</groupId>
      <artifactId>starling-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-math3</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <!-- The worker, and the package that it and users' files import, so that a node needs nothing installed. -->
        <directory>../../ops/python</directory>
        <includes>
          <include>starling/*.py</include>
          <include>starling_worker/*.py</include>
        </includes>
        <targetPath>python</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Test fixtures that the tests of higher modules use. -->
            <id>fixtures</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
