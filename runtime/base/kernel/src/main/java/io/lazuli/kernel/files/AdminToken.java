package io.lazuli.kernel.files;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The admin token that a node accepts now. Once the node has had an {@link AdminTokenFile}, the configured token never counts
 * again, because it may have been stolen. Any thread.
 */
public final class AdminToken implements Supplier<Optional<String>> {

    public static final String SETTING = "lazuli.admin.token";
    public static final int MIN_CHARS = 16;

    /** In the data directory of a node that has had the file. */
    private static final String NOTE = "admin-token-is-in-file";

    private final Optional<Path> file;
    private final Optional<Path> note;
    private final Optional<String> configured;
    private volatile Optional<String> replacement = Optional.empty();

    /** Reads nothing before {@link #refresh}. */
    public AdminToken(Optional<Path> file, Optional<Path> dataDirectory, Optional<String> configured) {
        this.file = file;
        this.note = dataDirectory.map(data -> data.resolve(NOTE));
        this.configured = configured.filter(text -> !text.isEmpty());
    }

    @Override
    public Optional<String> get() {
        return replacement.or(() -> configured);
    }

    /** Reads the file, and returns what is wrong with it. Then its last token stays, or else one counts that nobody knows. */
    public synchronized Optional<String> refresh() {
        try {
            replacement = read();
            return Optional.empty();
        } catch (IOException e) {
            replacement = replacement.or(() -> Optional.of(AdminTokenFile.generate(new SecureRandom())));
            return Optional.of(e instanceof FileSystemException unread
                    ? unread.getFile() + " cannot be read: " + DiskProbe.reason(e) : e.getMessage());
        }
    }

    /** Lets later starts miss the file, if there is one. Only the node calls this. */
    public void remember() throws IOException {
        if (file.filter(Files::exists).isPresent() && note.filter(Files::notExists).isPresent()) {
            DurableFiles.replace(note.orElseThrow(), "While this file exists, " + SETTING + " does not count.\n");
        }
    }

    /** The configuration with the present token. */
    public Config over(Config config) {
        return replacement.map(token -> ConfigFactory.parseMap(Map.of(SETTING, token)).withFallback(config)).orElse(config);
    }

    private Optional<String> read() throws IOException {
        Optional<String> token = file.filter(Files::exists).isPresent() ? AdminTokenFile.read(file.get()) : Optional.empty();
        String name = file.map(Path::toString).orElse(AdminTokenFile.NAME + " in lazuli.tls.directory");
        if (token.filter(text -> text.length() < MIN_CHARS || text.chars().anyMatch(Character::isISOControl)).isPresent()) {
            throw new IOException(name + " is damaged; copy it from another node");
        }
        if (token.isEmpty() && (replacement.isPresent() || note.filter(Files::exists).isPresent())) {
            throw new IOException(name + " is missing; copy it from another node");
        }
        return token;
    }
}
