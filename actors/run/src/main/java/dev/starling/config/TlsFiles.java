package dev.starling.config;

import java.nio.file.Path;

/** The three files of {@code cluster.tls}, which have not yet been read or validated. */
public record TlsFiles(Path key, Path certificate, Path authority) {}
