package io.lazuli.fleet.authority;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** The public keys of the remaining nodes, while this node trusts a CA that is being replaced. It needs them before the store. */
public final class AllowedKeysFile {

    private static final String NAME = "allowed-node-keys";

    private AllowedKeysFile() {}

    /** None if there is no such file. A damaged one must not lock the node out of the store, from which it is mended. */
    public static Set<String> read(Path data) {
        try {
            List<String> lines = Files.readAllLines(data.resolve(NAME));
            Set<String> keys = lines.stream().skip(1).collect(Collectors.toSet());
            if (!String.join("\n", lines).equals(text(keys))) {
                throw new IOException("its checksum is wrong");
            }
            return keys;
        } catch (NoSuchFileException none) {
            return Set.of();
        } catch (IOException e) {
            LoggerFactory.getLogger(AllowedKeysFile.class).warn("{} is ignored: {}", data.resolve(NAME), e.toString());
            return Set.of();
        }
    }

    static void write(Path data, Set<String> keys) throws IOException {
        if (!keys.isEmpty()) {
            if (!read(data).equals(keys)) {
                DurableFiles.replace(data.resolve(NAME), text(keys));
            }
        } else if (Files.deleteIfExists(data.resolve(NAME))) {
            DurableFiles.sync(data);
        }
    }

    private static String text(Set<String> keys) {
        String lines = String.join("\n", new TreeSet<>(keys));
        return Sha256.of(lines) + "\n" + lines;
    }
}
