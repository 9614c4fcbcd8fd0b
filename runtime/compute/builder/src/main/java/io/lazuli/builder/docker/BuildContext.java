package io.lazuli.builder.docker;

import io.lazuli.kernel.files.Sha256;
import io.lazuli.packing.dockerfile.BuildahInputs;
import io.lazuli.packing.dockerfile.SourcePattern;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A folder of the source, as it is before any step has run: it keeps its answers. For one thread; blocks. */
final class BuildContext implements BuildahInputs.Context {

    /** The command line adds a Dockerfile that is not in the context under a name that begins so. No step copies it. */
    static final String ADDED_DOCKERFILE = ".lazuli.Dockerfile";

    private final Path top;
    private final Map<SourcePattern, Boolean> possible = new HashMap<>();
    private final Map<Path, String> digests = new HashMap<>();

    /** @param top a real path */
    BuildContext(Path top) {
        this.top = top;
    }

    /** The real path, if it exists within the folder. */
    Optional<Path> find(String path) throws IOException {
        Path named = Path.of(top.toString(), path).normalize();
        return Files.exists(named) ? Optional.of(named.toRealPath()).filter(real -> real.startsWith(top)) : Optional.empty();
    }

    @Override
    public String digestOf(String path) throws IOException {
        Path start = find(path).orElse(top);
        if (!digests.containsKey(start)) {
            digests.put(start, digestOfTree(start));
        }
        return digests.get(start);
    }

    @Override
    public boolean mayHave(SourcePattern pattern) throws IOException {
        if (!possible.containsKey(pattern)) {
            possible.put(pattern, pattern.names().contains("..") || mayHave(top, pattern.names()));
        }
        return possible.get(pattern);
    }

    /** Where a link leads is left to buildah. */
    private boolean mayHave(Path path, List<String> names) throws IOException {
        if (names.isEmpty() || Files.isSymbolicLink(path)) {
            return true;
        } else if (!Files.isDirectory(path)) {
            return false;
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (!(path.equals(top) && name.startsWith(ADDED_DOCKERFILE)) && SourcePattern.mayMatch(names.getFirst(), name)
                        && mayHave(entry, names.subList(1, names.size()))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static String digestOfTree(Path start) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        try (Stream<Path> tree = Files.walk(start);
                OutputStream sink = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            for (Path path : tree.sorted().toList()) {
                boolean regular = Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
                String kind = regular ? Files.size(path) + " " + Files.getPosixFilePermissions(path).size()
                        : Files.isSymbolicLink(path) ? "link " + Files.readSymbolicLink(path) : "folder";
                sink.write((start.relativize(path) + "\0" + kind + "\0").getBytes(StandardCharsets.UTF_8));
                if (regular) {
                    Files.copy(path, sink);
                }
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
