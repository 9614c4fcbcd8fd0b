package io.lazuli.sync;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Shows the real disk as a file system that ignores case and Unicode form, takes a sharp s for "ss", and has no inodes, ctimes,
 * modes or links. The files stay real, since SQLite opens the state by itself.
 */
final class CaseBlindDisk extends FileSystemProvider {

    private static final CaseBlindDisk DISK = new CaseBlindDisk();
    private static final FileSystem SYSTEM = new View();

    private record Shown(Path path) implements InvocationHandler {

        @Override
        public Object invoke(Object proxy, Method method, Object[] given) throws Throwable {
            if (method.getName().equals("getFileSystem")) {
                return SYSTEM;
            }
            Object[] arguments = given == null ? null
                    : Arrays.stream(given).map(one -> one instanceof Path other ? plain(other) : one).toArray();
            try {
                Object result = method.invoke(path, arguments);
                return result instanceof Path other ? of(other) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }

    static Path of(Path real) {
        return (Path) Proxy.newProxyInstance(Shown.class.getClassLoader(), new Class<?>[] {Path.class}, new Shown(real));
    }

    static boolean has(Path path) {
        return Proxy.isProxyClass(path.getClass());
    }

    private static Path plain(Path path) {
        return has(path) ? ((Shown) Proxy.getInvocationHandler(path)).path() : path;
    }

    /** As it is spelled on the disk, so far as it exists. */
    private static Path real(Path path) {
        Path plain = plain(path);
        if (Files.exists(plain, LinkOption.NOFOLLOW_LINKS)) {
            return plain;
        }
        Path parent = real(plain.getParent());
        String part = plain.getFileName().toString();
        String[] present = parent.toFile().list();
        return parent.resolve(present == null ? part
                : Arrays.stream(present).filter(other -> key(other).equals(key(part))).findFirst().orElse(part));
    }

    private static String key(String part) {
        return Normalizer.normalize(part, Normalizer.Form.NFD).toUpperCase(Locale.ROOT);
    }

    @Override
    public synchronized FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... ignored)
            throws IOException {
        return FileChannel.open(real(path), options);
    }

    @Override
    public SeekableByteChannel newByteChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... ignored)
            throws IOException {
        return newFileChannel(path, options);
    }

    @Override
    public synchronized DirectoryStream<Path> newDirectoryStream(Path folder, DirectoryStream.Filter<? super Path> all)
            throws IOException {
        List<Path> entries = DurableFiles.list(real(folder)).stream()
                .map(entry -> folder.resolve(entry.getFileName().toString())).toList();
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
    public synchronized void createDirectory(Path folder, FileAttribute<?>... ignored) throws IOException {
        Files.createDirectory(real(folder));
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        Files.delete(real(path));
    }

    /** Without links, sync looks at a name before it moves there. No user comes between the two here. */
    @Override
    public synchronized void move(Path source, Path target, CopyOption... options) throws IOException {
        Path from = real(source);
        Path to = real(target);
        boolean replaces = !source.toString().contains(StateFolder.NAME);
        Files.move(from, to.equals(from) ? to.resolveSibling(target.getFileName().toString()) : to,
                replaces ? options : new CopyOption[0]);
    }

    @Override
    public synchronized void checkAccess(Path path, AccessMode... modes) throws IOException {
        FileSystems.getDefault().provider().checkAccess(real(path), modes);
    }

    @Override
    public synchronized <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
        return type == BasicFileAttributeView.class ? Files.getFileAttributeView(real(path), type, options) : null;
    }

    @Override
    public synchronized <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (type != BasicFileAttributes.class) {
            throw new UnsupportedOperationException(type.getName());
        }
        return Files.readAttributes(real(path), type, options);
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) {
        throw new UnsupportedOperationException(attributes);
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
        throw new UnsupportedOperationException(attribute);
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isSameFile(Path one, Path other) {
        return real(one).equals(real(other));
    }

    @Override
    public boolean isHidden(Path path) {
        return false;
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return Files.getFileStore(real(path));
    }

    @Override
    public String getScheme() {
        return "case-blind";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> settings) {
        return SYSTEM;
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return SYSTEM;
    }

    @Override
    public Path getPath(URI uri) {
        return of(Path.of(uri));
    }

    private static final class View extends FileSystem {

        @Override
        public FileSystemProvider provider() {
            return DISK;
        }

        @Override
        public Set<String> supportedFileAttributeViews() {
            return Set.of("basic");
        }

        @Override
        public Path getPath(String first, String... more) {
            return of(Path.of(first, more));
        }

        @Override
        public WatchService newWatchService() throws IOException {
            throw new IOException("it has no events");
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
            return List.of();
        }

        @Override
        public PathMatcher getPathMatcher(String pattern) {
            throw new UnsupportedOperationException();
        }

        @Override
        public UserPrincipalLookupService getUserPrincipalLookupService() {
            throw new UnsupportedOperationException();
        }
    }
}
