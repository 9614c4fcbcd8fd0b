package io.lazuli.volume.snapshot.linux;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import io.lazuli.volume.snapshot.linux.FileCall.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** An open file or directory. No method follows a link in the last part of a name, or waits for a pipe. */
public final class Descriptor implements AutoCloseable {

    /** The directory in which {@link #nameOf} is a name. It is never closed. */
    public static final Descriptor PATHS = paths(Optional::empty);

    /** The beginning of the names of the extended attributes that belong to programs. */
    public static final String USER_NAMESPACE = "user.";
    /** The kernel's limit for the value of an extended attribute, and for the list of an inode's attribute names. */
    public static final int MAX_ATTRIBUTE_VALUE_BYTES = 64 << 10;

    /** The kernel allocates as much as a call offers, so the small sizes are tried first. */
    private static final List<Integer> ATTRIBUTE_BUFFER_BYTES = List.of(512, 4096, MAX_ATTRIBUTE_VALUE_BYTES);
    private static final int BUFFER_BYTES = 128 << 10;
    private static final int PATH_MAX = 4096;
    private static final int SEEK_DATA = 3;
    private static final int PUNCH_HOLE_KEEP_SIZE = 3;
    private static final int STATFS_LONGS = 16;
    private static final int DIRENT_LENGTH_OFFSET = 16;
    private static final int DIRENT_NAME_OFFSET = 19;
    private static final int ALWAYS = Libc.O_CLOEXEC | Libc.O_NONBLOCK | Libc.O_NOCTTY;
    private static final ThreadLocal<Memory> BUFFER = ThreadLocal.withInitial(() -> new Memory(BUFFER_BYTES));

    private final byte[] ownName;
    private final Supplier<Optional<FileBroker>> broker;
    private int number;

    private Descriptor(int number, byte[] ownName, Supplier<Optional<FileBroker>> broker) {
        this.number = number;
        this.ownName = ownName;
        this.broker = broker;
    }

    /** As {@link #PATHS}. For all that is opened through it, the broker repeats the calls that the kernel denies. */
    public static Descriptor paths(Supplier<Optional<FileBroker>> broker) {
        return new Descriptor(Libc.AT_FDCWD, FileCall.NO_NAME, broker);
    }

    public static byte[] nameOf(Path path) {
        return path.toString().getBytes(StandardCharsets.UTF_8);
    }

    public static boolean isDots(byte[] name) {
        return (name.length == 1 || name.length == 2) && name[0] == '.' && name[name.length - 1] == '.';
    }

    public Descriptor openDirectory(byte[] name) throws IOException {
        return open(name, Libc.O_DIRECTORY);
    }

    public Descriptor openToRead(byte[] name) throws IOException {
        return open(name, 0);
    }

    public Descriptor openToWrite(byte[] name) throws IOException {
        return open(name, Libc.O_RDWR);
    }

    /** Holds the inode. It needs no permission, and can neither read nor write. */
    public Descriptor openPath(byte[] name) throws IOException {
        return open(name, Libc.O_PATH);
    }

    public Descriptor createFile(byte[] name) throws IOException {
        return open(name, Libc.O_RDWR | Libc.O_CREAT | Libc.O_EXCL);
    }

    private Descriptor open(byte[] name, int flags) throws IOException {
        return new Descriptor(run("open", new FileCall(Kind.OPEN, number, name, flags | ALWAYS | Libc.O_NOFOLLOW)), name, broker);
    }

    private int run(String action, FileCall call) throws IOException {
        return check(runWithBroker(call), action, call);
    }

    private int runWithBroker(FileCall call) throws IOException {
        int result = call.run();
        Optional<FileBroker> stronger = result == -Libc.EACCES || result == -Libc.EPERM ? broker.get() : Optional.empty();
        return stronger.isPresent() ? stronger.get().run(call) : result;
    }

    private int check(int result, String action, FileCall call) throws SystemCallException {
        if (result < 0) {
            throw new SystemCallException(-result, action, call.name().length == 0 ? ownName : call.name());
        }
        return result;
    }

    private boolean needsBroker(long result, byte[] name) {
        return result < 0 && name.length > 0 && Native.getLastError() == Libc.EACCES && broker.get().isPresent();
    }

    public Stat stat() throws IOException {
        return stat(new byte[0], Libc.AT_EMPTY_PATH).orElseThrow(() -> new SystemCallException(Libc.ENOENT, "examine", ownName));
    }

    public Optional<Stat> stat(byte[] name) throws IOException {
        return stat(name, Libc.AT_SYMLINK_NOFOLLOW);
    }

    Optional<Stat> stat(byte[] name, int flags) throws IOException {
        byte[] statx = new byte[Stat.STRUCT_BYTES];
        long result = Libc.syscall(Libc.SYS_STATX, number, Libc.terminated(name), flags, Stat.BASIC_FIELDS, statx);
        if (result < 0 && Native.getLastError() == Libc.ENOENT) {
            return Optional.empty();
        }
        if (needsBroker(result, name)) {
            return statByOpening(name);
        }
        Libc.check(result, "examine", name);
        return Optional.of(Stat.parse(statx));
    }

    /** The broker itself would see other ids. */
    private Optional<Stat> statByOpening(byte[] name) throws IOException {
        try (Descriptor inode = openPath(name)) {
            return Optional.of(inode.stat());
        } catch (SystemCallException e) {
            if (e.isGone()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The next few thousand names of a directory; none at its end. */
    public List<byte[]> nextNames() throws IOException {
        List<byte[]> names = new ArrayList<>();
        Memory buffer = BUFFER.get();
        int length;
        do {
            length = (int) Libc.check(Libc.syscall(Libc.SYS_GETDENTS64, number, buffer, BUFFER_BYTES), "list", ownName);
            byte[] entries = buffer.getByteArray(0, length);
            ByteBuffer fields = ByteBuffer.wrap(entries).order(ByteOrder.LITTLE_ENDIAN);
            for (int at = 0; at < length; at += fields.getChar(at + DIRENT_LENGTH_OFFSET)) {
                byte[] name = Libc.untilZero(entries, at + DIRENT_NAME_OFFSET, length);
                if (!isDots(name)) {
                    names.add(name);
                }
            }
        } while (length > 0 && names.isEmpty());
        return names;
    }

    public byte[] readLink(byte[] name) throws IOException {
        byte[] target = new byte[PATH_MAX];
        long length = Libc.readlinkat(number, Libc.terminated(name), target, target.length);
        if (length < 0 && Native.getLastError() == Libc.EINVAL) {
            throw new SystemCallException(Libc.ENOENT, "read the link", name);
        }
        if (needsBroker(length, name)) {
            try (Descriptor link = openPath(name)) {
                return link.readLink(FileCall.NO_NAME);
            }
        }
        return Arrays.copyOf(target, (int) Libc.check(length, "read the link", name));
    }

    /** Returns false if the file ends too early. */
    public boolean readFully(long position, byte[] bytes, int lengthBytes) throws IOException {
        Memory buffer = BUFFER.get();
        for (int done = 0; done < lengthBytes; ) {
            int wanted = Math.min(lengthBytes - done, BUFFER_BYTES);
            int count = (int) Libc.check(Libc.pread(number, buffer, wanted, position + done), "read", ownName);
            if (count == 0) {
                return false;
            }
            buffer.read(0, bytes, done, count);
            done += count;
        }
        return true;
    }

    public void write(long position, byte[] bytes, int offset, int lengthBytes) throws IOException {
        Memory buffer = BUFFER.get();
        for (int done = 0; done < lengthBytes; ) {
            int count = Math.min(lengthBytes - done, BUFFER_BYTES);
            buffer.write(0, bytes, offset + done, count);
            done += (int) Libc.check(Libc.pwrite(number, buffer, count, position + done), "write", ownName);
        }
    }

    /** Whether the file system knows the range to be a hole. */
    public boolean isHole(long position, long lengthBytes) {
        long data = Libc.lseek(number, position, SEEK_DATA);
        return data < 0 ? Native.getLastError() == Libc.ENXIO : data - position >= lengthBytes;
    }

    /** Returns false if the file system cannot do it. */
    public boolean punchHole(long position, long lengthBytes) throws IOException {
        int result = Libc.fallocate(number, PUNCH_HOLE_KEEP_SIZE, position, lengthBytes);
        if (result < 0 && Native.getLastError() == Libc.EOPNOTSUPP) {
            return false;
        }
        Libc.check(result, "write", ownName);
        return true;
    }

    public void setLength(long lengthBytes) throws IOException {
        Libc.check(Libc.ftruncate(number, lengthBytes), "set the length of", ownName);
    }

    public void syncData() throws IOException {
        Libc.check(Libc.fdatasync(number), "sync", ownName);
    }

    public void syncFileSystem() throws IOException {
        Libc.check(Libc.syncfs(number), "sync the file system of", ownName);
    }

    public FileSystemKind fileSystemKind() throws IOException {
        return FileSystemKind.of(fileSystemMagic());
    }

    /** XFS allocates blocks ahead of growing files. */
    public boolean isOnXfs() throws IOException {
        return fileSystemMagic() == FileSystemKind.XFS;
    }

    private int fileSystemMagic() throws IOException {
        long[] statfs = new long[STATFS_LONGS];
        Libc.check(Libc.fstatfs(number, statfs), "examine the file system of", ownName);
        return (int) statfs[0];
    }

    public void createDirectory(byte[] name) throws IOException {
        run("create", new FileCall(Kind.MKDIR, number, name, Modes.OWNER_ALL));
    }

    public void createPipe(byte[] name) throws IOException {
        run("create", new FileCall(Kind.MKFIFO, number, name, 0));
    }

    public void createLink(byte[] name, byte[] target) throws IOException {
        run("create", new FileCall(Kind.SYMLINK, number, name, Libc.AT_FDCWD, target, 0));
    }

    public void createHardLink(byte[] name, Descriptor directory, byte[] existing) throws IOException {
        run("create", new FileCall(Kind.LINK, number, name, directory.number, existing, 0));
    }

    public void move(byte[] name, Descriptor directory, byte[] newName) throws IOException {
        run("move", new FileCall(Kind.RENAME, number, name, directory.number, newName, 0));
    }

    public void delete(byte[] name, boolean isDirectory) throws IOException {
        run("delete", new FileCall(Kind.UNLINK, number, name, isDirectory ? Libc.AT_REMOVEDIR : 0));
    }

    public void setMode(int mode) throws IOException {
        run("set the mode of", new FileCall(Kind.CHMOD, number, FileCall.NO_NAME, mode & Modes.PERMISSIONS));
    }

    public void setMode(byte[] name, int mode) throws IOException {
        try (Descriptor inode = openPath(name)) {
            inode.setMode(mode);
        }
    }

    public void setMtime(byte[] name, long nanos) throws IOException {
        run("set the time of", new FileCall(Kind.UTIME, number, name, nanos));
    }

    /** The ids are as the broker sees them, if there is one. */
    public void setOwner(int uid, int gid) throws IOException {
        long both = (long) uid << Integer.SIZE | Integer.toUnsignedLong(gid);
        FileCall call = new FileCall(Kind.CHOWN, number, FileCall.NO_NAME, both);
        Optional<FileBroker> stronger = broker.get();
        check(stronger.isPresent() ? stronger.get().run(call) : call.run(), "set the owner of", call);
    }

    /**
     * The names of this inode's extended attributes, in which each character stands for one byte. It needs no permission.
     *
     * @return empty if they are longer than the kernel can list
     */
    public Optional<List<String>> listAttributes() throws IOException {
        return listAttributes(Libc.procPath(number), true, ownName);
    }

    /** The same for a name in this directory, without opening it. It is also empty if only the broker can get there. */
    public Optional<List<String>> tryListAttributes(byte[] name) throws IOException {
        return listAttributes(Libc.procPath(number, name), false, name);
    }

    private static Optional<List<String>> listAttributes(byte[] path, boolean isOpen, byte[] name) throws IOException {
        Memory buffer = BUFFER.get();
        for (int size : ATTRIBUTE_BUFFER_BYTES) {
            long length = isOpen ? Libc.listxattr(path, buffer, size) : Libc.llistxattr(path, buffer, size);
            int errno = length < 0 ? Native.getLastError() : 0;
            if (length == 0 || errno == Libc.EOPNOTSUPP) {
                return Optional.of(List.of());
            } else if (length > 0) {
                String names = new String(buffer.getByteArray(0, (int) length), StandardCharsets.ISO_8859_1);
                return Optional.of(List.of(names.split("\0")));
            } else if (errno == Libc.EACCES && !isOpen) {
                break;
            } else if (errno != Libc.ERANGE && errno != Libc.E2BIG) {
                throw new SystemCallException(errno, "list the extended attributes of", name);
            }
        }
        return Optional.empty();
    }

    /** Empty if it has none of this name. The broker reads only the namespace user, as it would see other ids in an ACL. */
    public Optional<byte[]> readAttribute(String name) throws IOException {
        int result = -Libc.ERANGE;
        for (int i = 0; i < ATTRIBUTE_BUFFER_BYTES.size() && result == -Libc.ERANGE; i++) {
            byte[] value = new byte[ATTRIBUTE_BUFFER_BYTES.get(i)];
            FileCall call = new FileCall(Kind.GETXATTR, number, bytesOf(name), Libc.AT_FDCWD, value, 0);
            result = name.startsWith(USER_NAMESPACE) ? runWithBroker(call) : call.run();
            if (result >= 0) {
                return Optional.of(Arrays.copyOf(value, result));
            }
        }
        if (result != -Libc.ENODATA) {
            throw new SystemCallException(-result, "read an extended attribute of", ownName);
        }
        return Optional.empty();
    }

    /** The inode must belong to this process, and be writable. */
    public void writeAttribute(String name, byte[] value) throws IOException {
        Libc.check(Libc.setxattr(Libc.procPath(number), Libc.terminated(bytesOf(name)), value, value.length, 0),
                "set an extended attribute", ownName);
    }

    /** The inode must belong to this process, and be writable. */
    public void removeAttribute(String name) throws IOException {
        Libc.check(Libc.removexattr(Libc.procPath(number), Libc.terminated(bytesOf(name))), "remove an extended attribute of",
                ownName);
    }

    private static byte[] bytesOf(String attribute) {
        return attribute.getBytes(StandardCharsets.ISO_8859_1);
    }

    int watch(int inotify, int mask) throws IOException {
        return run("watch", new FileCall(Kind.WATCH, number, FileCall.NO_NAME, inotify, FileCall.NO_NAME, mask));
    }

    @Override
    public void close() {
        if (number >= 0) {
            Libc.close(number);
            number = -1;
        }
    }
}
