package dev.starling.ops.platform;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The default file system with the restrictions of Windows, for the system property {@code
 * java.nio.file.spi.DefaultFileSystemProvider}. It refuses reserved characters in paths, opening a
 * directory, POSIX attributes, and replacing an open file. It has no /proc, /sys and /dev. Paths
 * keep their slashes, and {@code java.io.File} is not restricted.
 */
public final class WindowsRules extends FileSystemProvider {
  private static final String RESERVED = "<>:\"|?*";

  private final FileSystemProvider provider;
  private final FileSystem real;
  private final FileSystem restricted = new Restricted();
  private final Map<FileChannel, Path> opened = new ConcurrentHashMap<>();

  public WindowsRules(FileSystemProvider provider) {
    this.provider = provider;
    real = provider.getFileSystem(URI.create("file:///"));
  }

  private Path wrap(Path path) {
    for (char each : path.toString().toCharArray()) {
      if (RESERVED.indexOf(each) >= 0) {
        throw new InvalidPathException(path.toString(), "Illegal char <" + each + ">");
      }
    }
    return (Path)
        Proxy.newProxyInstance(
            WindowsRules.class.getClassLoader(), new Class<?>[] {Path.class}, new Wrapped(path));
  }

  private static Path unwrap(Path path) {
    return Proxy.isProxyClass(path.getClass())
        ? ((Wrapped) Proxy.getInvocationHandler(path)).path
        : path;
  }

  private Path onDisk(Path path) {
    Path plain = unwrap(path);
    boolean isOfLinux =
        plain.startsWith("/proc") || plain.startsWith("/sys") || plain.startsWith("/dev");
    return isOfLinux ? real.getPath("/absent", plain.toString()) : plain;
  }

  private static void requirePortable(String attributes) {
    if (attributes.startsWith("posix:") || attributes.startsWith("unix:")) {
      throw new UnsupportedOperationException(attributes + " is not available");
    }
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    for (FileAttribute<?> each : attributes) {
      requirePortable(each.name());
    }
    if (Files.isDirectory(onDisk(path))) {
      throw new AccessDeniedException(path.toString());
    }
    FileChannel channel = provider.newFileChannel(onDisk(path), options);
    opened.put(channel, unwrap(path).toAbsolutePath().normalize());
    return channel;
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public void move(Path source, Path target, CopyOption... options) throws IOException {
    opened.keySet().removeIf(channel -> !channel.isOpen());
    if (opened.containsValue(unwrap(target).toAbsolutePath().normalize())) {
      throw new AccessDeniedException(source.toString(), target.toString(), null);
    }
    provider.move(onDisk(source), onDisk(target), options);
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path directory, DirectoryStream.Filter<? super Path> filter) throws IOException {
    List<Path> entries = new ArrayList<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(onDisk(directory))) {
      for (Path each : all) {
        // A folder that other programs share may hold names that Windows cannot.
        boolean isLegal = each.toString().chars().noneMatch(c -> RESERVED.indexOf(c) >= 0);
        if (isLegal && filter.accept(wrap(each))) {
          entries.add(wrap(each));
        }
      }
    }
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return entries.iterator();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    return type.getSimpleName().startsWith("Posix")
        ? null
        : provider.getFileAttributeView(onDisk(path), type, options);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    requirePortable(type == BasicFileAttributes.class ? "basic:*" : "posix:*");
    return provider.readAttributes(onDisk(path), type, options);
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options)
      throws IOException {
    requirePortable(attributes);
    return provider.readAttributes(onDisk(path), attributes, options);
  }

  @Override
  public void setAttribute(Path path, String attribute, Object value, LinkOption... options)
      throws IOException {
    requirePortable(attribute);
    provider.setAttribute(onDisk(path), attribute, value, options);
  }

  @Override
  public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
    for (FileAttribute<?> each : attributes) {
      requirePortable(each.name());
    }
    provider.createDirectory(onDisk(directory));
  }

  @Override
  public void delete(Path path) throws IOException {
    provider.delete(onDisk(path));
  }

  @Override
  public void copy(Path source, Path target, CopyOption... options) throws IOException {
    provider.copy(onDisk(source), onDisk(target), options);
  }

  @Override
  public boolean isSameFile(Path one, Path other) throws IOException {
    return provider.isSameFile(onDisk(one), onDisk(other));
  }

  @Override
  public boolean isHidden(Path path) {
    return false;
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    return provider.getFileStore(onDisk(path));
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    provider.checkAccess(onDisk(path), modes);
  }

  @Override
  public String getScheme() {
    return "file";
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
    throw new FileSystemAlreadyExistsException();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    return restricted;
  }

  @Override
  public Path getPath(URI uri) {
    return wrap(provider.getPath(uri));
  }

  private final class Wrapped implements InvocationHandler {
    private final Path path;

    Wrapped(Path path) {
      this.path = path;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      if (method.getName().equals("getFileSystem")) {
        return restricted;
      }
      if (method.isDefault()) {
        return InvocationHandler.invokeDefault(proxy, method, arguments);
      }
      if (arguments != null && arguments[0] instanceof Path other) {
        arguments[0] = unwrap(other);
      }
      try {
        Object result = method.invoke(path, arguments);
        return result instanceof Path derived ? wrap(derived) : result;
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      }
    }
  }

  private final class Restricted extends FileSystem {
    @Override
    public Path getPath(String first, String... more) {
      return wrap(real.getPath(first, more));
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
      PathMatcher matcher = real.getPathMatcher(pattern);
      return path -> matcher.matches(unwrap(path));
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
      return Set.of("basic");
    }

    @Override
    public FileSystemProvider provider() {
      return WindowsRules.this;
    }

    @Override
    public void close() {}

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public boolean isReadOnly() {
      return false;
    }

    @Override
    public String getSeparator() {
      return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
      return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
      return real.getFileStores();
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
      throw new UnsupportedOperationException();
    }

    @Override
    public WatchService newWatchService() {
      throw new UnsupportedOperationException();
    }
  }
}
