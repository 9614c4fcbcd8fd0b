package io.lazuli.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Makes the manual's page of settings: a section for each block below {@code lazuli}, and a row for each key. */
final class SettingsPage {

    static final String WRITE = "mvn -pl runtime/node -am test -Dtest=SettingsPageTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dlazuli.golden=write";
    private static final String ROOT = "lazuli";
    private static final String HEAD = """
            # Settings

            <!-- Made from the reference.conf files. Change those, then run: %s -->

            These are all keys of a node's configuration file, with their defaults. A key's full name is its heading, a dot and
            its name. Durations and sizes are written as in `500ms`, `30 s` and `64 KiB`.
            [Configuration](reference/configuration.md) says where the file is and which keys are often changed.
            """.formatted(WRITE);

    private final StringBuilder markdown = new StringBuilder(HEAD);
    private final List<String> keysWithoutComment = new ArrayList<>();

    /** @param reference as it was parsed. The environment has no part in resolving it */
    SettingsPage(Config reference) {
        ConfigObject parsed = reference.withOnlyPath(ROOT).root();
        section(ROOT, parsed.toConfig().resolve(ConfigResolveOptions.noSystem()).getObject(ROOT), parsed.get(ROOT));
    }

    String markdown() {
        return markdown.toString();
    }

    List<String> keysWithoutComment() {
        return keysWithoutComment;
    }

    /** @param parsed the block before it was resolved, which has the block's own comment also if it is a copy of another */
    private void section(String path, ConfigObject block, ConfigValue parsed) {
        Map<String, ConfigValue> entries = new TreeMap<>(block);
        markdown.append(path.chars().filter(c -> c == '.').count() > 1 ? "\n### " : "\n## ").append('`' + path + "`\n");
        // Many files open the root, and their comments are about the files.
        if (!path.equals(ROOT) && !comment(parsed).isEmpty()) {
            markdown.append('\n').append(comment(parsed)).append('\n');
        }
        if (!entries.values().stream().allMatch(SettingsPage::isBlock)) {
            markdown.append("\n| Key | Default | Meaning |\n|---|---|---|\n");
        }
        entries.forEach((key, value) -> {
            if (!isBlock(value)) {
                row(path, key, value, value instanceof ConfigObject ? child(parsed, key, value) : value);
            }
        });
        entries.forEach((key, value) -> {
            if (isBlock(value)) {
                section(path + "." + key, (ConfigObject) value, child(parsed, key, value));
            }
        });
    }

    private static ConfigValue child(ConfigValue parsed, String key, ConfigValue resolved) {
        return parsed instanceof ConfigObject block ? block.get(key) : resolved;
    }

    private void row(String path, String key, ConfigValue value, ConfigValue commented) {
        if (comment(commented).isEmpty()) {
            keysWithoutComment.add(path + "." + key);
        }
        markdown.append("| `%s` | %s | %s |\n".formatted(key, defaultOf(value), comment(commented)));
    }

    /** An empty object takes any keys. The keys of a plug-in or dispatcher are Pekko's, and documented there. */
    private static boolean isBlock(ConfigValue value) {
        return value instanceof ConfigObject block && !block.isEmpty()
                && !block.containsKey("class") && !block.containsKey("executor");
    }

    private static String defaultOf(ConfigValue value) {
        if (value instanceof ConfigObject block && !block.isEmpty()) {
            return "keys of Pekko";
        }
        String text = value.unwrapped() instanceof String plain && !plain.isEmpty()
                ? plain : value.render(ConfigRenderOptions.concise());
        return "`" + text.replace("|", "\\|") + "`";
    }

    private static String comment(ConfigValue value) {
        return value.origin().comments().stream().map(String::strip).collect(Collectors.joining(" "))
                .replaceAll("[|<*]", "\\\\$0").strip();
    }
}
