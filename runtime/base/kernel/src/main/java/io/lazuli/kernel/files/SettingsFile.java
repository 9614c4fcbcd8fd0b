package io.lazuli.kernel.files;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;

/**
 * A node's copy of the settings that its cloud keeps. It is strict JSON, so it can include no file and use no variable.
 *
 * @param revision rises with each change
 * @param settings by their whole keys. One that is no {@link SharedSetting} in this version is kept, and has no effect
 */
public record SettingsFile(long revision, Map<String, ConfigValue> settings) {

    public static final String NAME = "settings.json";
    public static final String SETTING = "lazuli.cloud.settings-file";
    public static final SettingsFile EMPTY = new SettingsFile(0, Map.of());
    public static final int MAX_BYTES = 1 << 19;

    public SettingsFile {
        settings = Map.copyOf(settings);
    }

    /** Empty if the text is damaged. The parser's message is left out, because it may quote a secret. */
    public static Optional<SettingsFile> parse(String text) {
        try {
            Config json = ConfigFactory.parseString(text,
                    ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON).setOriginDescription("the cloud's settings"));
            return Optional.of(new SettingsFile(json.getLong("revision"), json.getObject("settings")));
        } catch (ConfigException damaged) {
            return Optional.empty();
        }
    }

    /**
     * It is empty only if there is no such file.
     *
     * @throws IOException with a message for people, which quotes nothing of the file
     */
    public static Optional<SettingsFile> read(Path file) throws IOException {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw new IOException(file + " cannot be read: " + DiskProbe.reason(e), e);
        }
        return Optional.of(parse(text).orElseThrow(() -> new IOException(file + " is damaged")));
    }

    /** Empty also if the file is damaged or cannot be read. */
    public static Optional<SettingsFile> readIfSound(Path file) {
        try {
            return read(file);
        } catch (IOException unusable) {
            return Optional.empty();
        }
    }

    /** Replaces the file whole and durably, unless it has this content. Only its owner may read it. */
    public void write(Path file) throws IOException {
        if (readIfSound(file).equals(Optional.of(this))) {
            return;
        }
        Path fresh = Files.createTempFile(file.toAbsolutePath().getParent(), file.getFileName() + ".", ".new",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            DurableFiles.moveInto(Files.writeString(fresh, text()), file);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    public String text() {
        return ConfigValueFactory.fromMap(Map.of("revision", revision, "settings", settings))
                .render(ConfigRenderOptions.concise().setFormatted(true));
    }

    /** The next revision, or this one if nothing differs. */
    public SettingsFile followedBy(Map<String, ConfigValue> next) {
        return next.equals(settings) ? this : new SettingsFile(revision + 1, next);
    }

    public Config toConfig() {
        Config config = ConfigFactory.empty();
        for (Map.Entry<String, ConfigValue> setting : settings.entrySet()) {
            if (SharedSetting.named(setting.getKey()).isPresent()) {
                config = config.withValue(setting.getKey(), setting.getValue());
            }
        }
        return config;
    }

    /** Without the values. */
    @Override
    public String toString() {
        return "SettingsFile[" + revision + "]";
    }
}
