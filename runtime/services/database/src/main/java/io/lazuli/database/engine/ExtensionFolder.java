package io.lazuli.database.engine;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Lets the owner create the listed extensions. PostgreSQL runs the script of an extension as superuser for anybody if its control
 * file says {@code trusted}. So a copy has a folder with such control files, in which its server looks first. Any thread.
 */
final class ExtensionFolder {

    private static final String CONTROL = ".control";
    /** Where a sandbox has the installation's own folder, if this one takes its place. */
    private static final Path MOVED = Path.of("/installed-extensions");
    /** An update from this version adopts objects that the owner has made, and has been a way to the superuser. */
    private static final String UNPACKAGED = "--unpackaged";
    private static final int FIRST_WITH_CONTROL_PATH = 18;
    private static final Pattern TRUSTED = Pattern.compile("(?m)^\\s*trusted\\b.*$");

    /** How a server finds the folder. */
    enum LookupMethod {
        /** By {@code extension_destdir}, which Debian adds. */
        DESTDIR,
        /** Its sandbox has it in place of the installation's. */
        MOUNT,
        /** By {@code extension_control_path}, from PostgreSQL 18 on. It then overlooks the limit on {@link #UNPACKAGED}. */
        CONTROL_PATH,
        NONE
    }

    /** A link if it has a target, else a file. */
    private record Entry(Optional<Path> target, String content) {}

    private record Version(List<String> allowed, FileTime installed) {}

    private final LookupMethod lookupMethod;
    private final Path installed;
    private final Path root;
    private final Path folder;
    private Optional<Version> written = Optional.empty();

    /** @param installed the installation's folder of extensions */
    ExtensionFolder(LookupMethod lookupMethod, Path installed, Path copyDirectory) {
        this.lookupMethod = lookupMethod;
        this.installed = installed;
        root = copyDirectory.resolve("extensions");
        folder = root.resolve(
                lookupMethod == LookupMethod.DESTDIR ? installed.getRoot().relativize(installed) : installed.getFileName());
    }

    static LookupMethod lookupMethod(Path installed, int majorVersion, boolean sandboxed) throws IOException {
        Path sample = installed.resolveSibling("postgresql.conf.sample");
        if (Files.exists(sample) && Files.readString(sample, StandardCharsets.ISO_8859_1).contains("extension_destdir")) {
            return LookupMethod.DESTDIR;
        }
        return sandboxed ? LookupMethod.MOUNT : majorVersion >= FIRST_WITH_CONTROL_PATH ? LookupMethod.CONTROL_PATH
                : LookupMethod.NONE;
    }

    /** Sorted. */
    static List<String> names(Path installed) throws IOException {
        return DurableFiles.list(installed).stream().map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(CONTROL) && !name.contains("--"))
                .map(name -> name.substring(0, name.length() - CONTROL.length())).sorted().toList();
    }

    /** What the server's configuration needs. */
    Map<String, String> settings() {
        return switch (lookupMethod) {
            case CONTROL_PATH -> Map.of("extension_control_path", root + ":$system");
            case DESTDIR -> Map.of("extension_destdir", root.toString());
            case MOUNT, NONE -> Map.of();
        };
    }

    /** What the server's sandbox needs. */
    List<String> mounts() {
        return lookupMethod != LookupMethod.MOUNT ? List.of() : List.of(
                "--ro-bind", installed.toString(), MOVED.toString(), "--ro-bind", folder.toString(), installed.toString());
    }

    /** It is cheap unless the list or the installation has changed. Nothing is synced, because each start repeats it. */
    synchronized void allow(List<String> allowed) throws IOException {
        if (lookupMethod == LookupMethod.NONE) {
            return;
        }
        Version wanted = new Version(allowed, Files.getLastModifiedTime(installed));
        if (written.equals(Optional.of(wanted))) {
            return;
        }
        Path part = root.getParent();
        for (Path name : part.relativize(folder)) {
            part = part.resolve(name);
            if (Files.notExists(part)) {
                Files.setPosixFilePermissions(Files.createDirectory(part), PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        }
        Map<String, Entry> entries = entries(allowed);
        for (Path present : DurableFiles.list(folder)) {
            Entry entry = entries.get(present.getFileName().toString());
            if (entry != null && entry.equals(read(present))) {
                entries.remove(present.getFileName().toString());
            } else {
                Files.delete(present);
            }
        }
        for (Map.Entry<String, Entry> missing : entries.entrySet()) {
            Path file = folder.resolve(missing.getKey());
            if (missing.getValue().target().isPresent()) {
                Files.createSymbolicLink(file, missing.getValue().target().get());
            } else {
                Files.writeString(file, missing.getValue().content(), StandardCharsets.ISO_8859_1);
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
            }
        }
        written = Optional.of(wanted);
    }

    private static Entry read(Path file) throws IOException {
        return Files.isSymbolicLink(file) ? new Entry(Optional.of(Files.readSymbolicLink(file)), "")
                : new Entry(Optional.empty(), Files.readString(file, StandardCharsets.ISO_8859_1));
    }

    /** Sorted, so that a control file appears after its scripts and after the file that limits it. */
    private Map<String, Entry> entries(List<String> allowed) throws IOException {
        Map<String, Entry> entries = new TreeMap<>();
        String scripts = lookupMethod == LookupMethod.CONTROL_PATH
                ? "directory = " + AdminSession.literal(installed.toString()) + "\n" : "";
        for (Path file : DurableFiles.list(installed)) {
            String name = file.getFileName().toString();
            String extension = name.replaceFirst("(--.*|\\.control)$", "");
            if (name.equals(extension + CONTROL) && allowed.contains(extension) && Files.exists(file)) {
                String text = TRUSTED.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).replaceAll("");
                entries.put(name, new Entry(Optional.empty(), scripts + text + "\ntrusted = true\n"));
                entries.put(extension + UNPACKAGED + CONTROL, new Entry(Optional.empty(), "trusted = false\n"));
            } else if (lookupMethod == LookupMethod.MOUNT) {
                // Outside the sandbox these links lead nowhere, so nothing that copies or deletes a node follows them.
                entries.putIfAbsent(name, new Entry(Optional.of(MOVED.resolve(name)), ""));
            }
        }
        return entries;
    }
}
