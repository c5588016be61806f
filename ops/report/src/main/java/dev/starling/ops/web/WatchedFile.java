package dev.starling.ops.web;

import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A download that a finished run's page offers. Several files are sent as one zip archive,
 * containing a folder that {@code starling predict} accepts.
 *
 * @param name the download's file name
 * @param what the label shown on the page
 * @param type the MIME type
 * @param parts the files that the download contains
 */
record WatchedFile(String name, String what, String type, List<Path> parts) {
  static final String REPORT = "report.html";
  private static final String ARCHIVE = ".zip";

  WatchedFile {
    parts = List.copyOf(parts);
  }

  /** Returns the downloads that the run directory provides so far. */
  static List<WatchedFile> in(RunDirectory run) {
    List<WatchedFile> files = new ArrayList<>();
    Path root = run.root().toAbsolutePath().normalize();
    if (Files.isRegularFile(run.model()) && Files.isRegularFile(run.modelDescription())) {
      List<Path> model = List.of(run.model(), run.modelDescription());
      String name = root.getFileName() + ARCHIVE;
      files.add(new WatchedFile(name, "Model for Starling", "application/zip", model));
    }
    if (Files.isRegularFile(run.onnx())) {
      List<Path> onnx = List.of(run.onnx());
      files.add(new WatchedFile("model.onnx", "Model as ONNX", "application/octet-stream", onnx));
    }
    if (Files.isRegularFile(run.report())) {
      List<Path> report = List.of(run.report());
      files.add(new WatchedFile(REPORT, "Full report", "text/html; charset=utf-8", report));
    }
    return files;
  }

  void copyTo(OutputStream out) throws IOException {
    if (!name.endsWith(ARCHIVE)) {
      Files.copy(parts.get(0), out);
      return;
    }
    String folder = name.substring(0, name.length() - ARCHIVE.length());
    try (ZipOutputStream archive = new ZipOutputStream(out)) {
      for (Path part : parts) {
        archive.putNextEntry(new ZipEntry(folder + "/" + part.getFileName()));
        Files.copy(part, archive);
        archive.closeEntry();
      }
    }
  }
}
