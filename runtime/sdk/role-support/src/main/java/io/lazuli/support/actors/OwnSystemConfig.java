package io.lazuli.support.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.lazuli.support.persistence.PersistenceScopes;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The configuration of a run with {@code actor-system = own}. The cloud's keys come first, then {@code application.conf}, the
 * {@code reference.conf} files and the role's settings. These files can read other files and the environment, so a node must
 * never load them.
 */
public final class OwnSystemConfig {

    /** The name of the top-level actor whose children are the role's actor or its entities. */
    public static final String PARENT_ACTOR = "instance";

    private static final String BINDINGS = "pekko.actor.serialization-bindings";

    /** A deployment's mailbox wins over those of defaults and dispatchers. A bounded one could drop a wake-up or a write. */
    private static final String FIXED = PersistenceScopes.SETTINGS + """
            lazuli.role.mailbox.mailbox-type = org.apache.pekko.dispatch.SingleConsumerOnlyUnboundedMailbox
            # An optional snapshot that fails to load is skipped, and the state then lacks the events that were deleted.
            lazuli.role.snapshots.snapshot-is-optional = off
            pekko.persistence.snapshot-store-plugin-fallback.snapshot-is-optional = off
            pekko {
              loggers = ["org.apache.pekko.event.slf4j.Slf4jLogger"]
              logging-filter = "org.apache.pekko.event.slf4j.Slf4jLoggingFilter"
              # It would print the secrets as JSON, and the log's mask does not find them with escapes.
              log-config-on-start = off
              daemonic = on
              jvm-exit-on-fatal-error = off
              jvm-shutdown-hooks = off
              coordinated-shutdown { exit-jvm = off, terminate-actor-system = on, run-by-actor-system-terminate = on }
              actor { provider = local, serialize-messages = off, serialize-creators = off }
              actor.deployment {
                "/instance" { mailbox = lazuli.role.mailbox, dispatcher = pekko.actor.default-dispatcher }
                "/instance/*" { mailbox = lazuli.role.mailbox, dispatcher = pekko.actor.default-dispatcher }
                "/instance/role" { mailbox = lazuli.role.mailbox, dispatcher = pekko.actor.default-dispatcher }
                "/lazuli.role.events".mailbox = lazuli.role.mailbox
                "/lazuli.role.snapshots".mailbox = lazuli.role.mailbox
                "/recoveryPermitter".mailbox = lazuli.role.mailbox
              }
            }
            """;

    /** Pekko's default differs, and the package may set it. */
    private static final String DEFAULTS = "pekko.log-dead-letters = off";

    /** These paths, and all below them, stay as the references have them. */
    private static final List<String> KEPT_PATHS = Stream.of(
            Stream.of("lazuli.role", "pekko.version", "pekko.coordinated-shutdown.reason-overrides",
                    "pekko.actor.serializers.bytes",
                    "pekko.actor.serialization-identifiers.\"org.apache.pekko.serialization.ByteArraySerializer\""),
            Stream.of("string", "long", "int", "boolean").flatMap(type -> Stream.of(
                    "pekko.actor.serializers.primitive-" + type, "pekko.actor.serialization-identifiers.primitive-" + type)),
            Stream.of(byte[].class, String.class, Long.class, Integer.class, Boolean.class)
                    .map(type -> BINDINGS + "." + ConfigUtil.quoteString(type.getName())))
            .flatMap(paths -> paths).toList();

    private OwnSystemConfig() {}

    /**
     * Reads and resolves the files. Blocks.
     *
     * @param log is told which keys of the package have no effect
     * @throws com.typesafe.config.ConfigException if a file is broken or a substitution has no value
     */
    public static Config load(ClassLoader loader, Map<String, String> settings, System.Logger log) {
        Config reference = ConfigFactory.defaultReference(loader);
        Config cloud = ConfigFactory.parseString(FIXED);
        for (String path : KEPT_PATHS) {
            cloud = cloud.withFallback(reference.withOnlyPath(path));
        }
        // The cloud's keys also lie below the application's, so a value that differs from them is the application's.
        Config wanted = ConfigFactory.defaultOverrides().withFallback(ConfigFactory.defaultApplication(loader))
                .withFallback(cloud).withFallback(ConfigFactory.parseString(DEFAULTS))
                .withFallback(ConfigFactory.defaultReferenceUnresolved(loader)).withFallback(ofSettings(settings)).resolve();
        Config rest = wanted;
        for (String path : KEPT_PATHS) {
            rest = rest.withoutPath(path);
        }
        Config config = cloud.withFallback(rest);
        warn(log, "the cloud overrides these keys of application.conf: ", changedKeys(wanted, config));
        warn(log, "events and states are stored as JSON, in spite of the serialization-bindings of: ",
                config.getObject(BINDINGS).keySet().stream().filter(type ->
                        !type.startsWith("org.apache.pekko.") && !reference.getObject(BINDINGS).containsKey(type)));
        return config;
    }

    /** The settings of a role as values that substitutions find. A name with dots is a path. */
    public static Config ofSettings(Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        return ConfigFactory.parseProperties(properties);
    }

    private static Stream<String> changedKeys(Config wanted, Config config) {
        return wanted.entrySet().stream()
                .filter(key -> !config.hasPath(key.getKey()) || !text(key.getValue()).equals(text(config.getValue(key.getKey()))))
                .map(Map.Entry::getKey);
    }

    /** The spellings of a boolean give one text. */
    private static String text(ConfigValue value) {
        String text = String.valueOf(value.unwrapped());
        return switch (text) {
            case "on", "yes" -> "true";
            case "off", "no" -> "false";
            default -> text;
        };
    }

    private static void warn(System.Logger log, String text, Stream<String> names) {
        List<String> sorted = names.sorted().toList();
        if (!sorted.isEmpty()) {
            log.log(Level.WARNING, text + String.join(", ", sorted));
        }
    }
}
