<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.starling</groupId>
    <artifactId>starling</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>starling-group</artifactId>
  <name>Starling group</name>
  <description>The decisions of a group's member, and the mirror of its trainer's model.</description>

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
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
