package dev.starling.config;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds the code of a user's class: its class file, and those that it refers to, also indirectly,
 * in its own jar or in a directory of the class path. Other jars count as libraries. Thread-safe.
 */
final class ClassFiles {
  /** A jar stays open, as it does in the class loader. */
  private static final Map<String, List<Path>> FOUND = new ConcurrentHashMap<>();

  private ClassFiles() {}

  /** Returns the files by the names of their classes. Runs no code of the class. */
  static List<Path> of(String className) {
    return FOUND.computeIfAbsent(className, ClassFiles::find);
  }

  private static List<Path> find(String className) {
    try {
      Class<?> type = Class.forName(className, false, ClassFiles.class.getClassLoader());
      Path place = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
      Path own = Files.isDirectory(place) ? place : FileSystems.newFileSystem(place).getPath("/");
      List<Path> roots =
          Stream.concat(
                  Stream.of(own),
                  Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                      .map(Path::of)
                      .filter(Files::isDirectory))
              .toList();
      Map<String, Path> files = new TreeMap<>();
      List<String> names = new ArrayList<>(List.of(className));
      for (int next = 0; next < names.size(); next++) {
        String name = names.get(next).replace('.', '/') + ".class";
        for (Path root : name.startsWith("dev/starling/") ? List.of(own) : roots) {
          if (!files.containsKey(name) && Files.isRegularFile(root.resolve(name))) {
            files.put(name, root.resolve(name));
            names.addAll(namesIn(root.resolve(name)));
          }
        }
      }
      return List.copyOf(files.values());
    } catch (ClassNotFoundException | URISyntaxException | IOException error) {
      throw new IllegalArgumentException(
          "cannot read the class " + className + ": " + error, error);
    }
  }

  /** Returns the texts of the constant pool (JVMS 4.4) that could name a class. */
  private static List<String> namesIn(Path file) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
    in.skipNBytes(Long.BYTES); // The magic number and the version
    List<String> texts = new ArrayList<>();
    for (int left = in.readUnsignedShort() - 1; left > 0; left--) {
      switch (in.readByte()) {
        case 1 -> texts.add(in.readUTF());
        case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
        case 15 -> in.skipNBytes(3);
        case 5, 6 -> {
          in.skipNBytes(8);
          left--; // A long or a double takes two entries.
        }
        default -> in.skipNBytes(4);
      }
    }
    texts.removeIf(text -> !text.matches("[\\p{L}_$][\\p{L}\\w$/.]*+") || text.contains(".."));
    return texts;
  }
}
