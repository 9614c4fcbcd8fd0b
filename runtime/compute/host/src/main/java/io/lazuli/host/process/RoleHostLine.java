package io.lazuli.host.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.host.HostSettings.QueueSettings;
import io.lazuli.host.code.CodePlace;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.code.Grant;
import io.lazuli.host.identity.RunIdentity;
import io.lazuli.host.link.LinkAddress;
import io.lazuli.host.packages.RoleJars;
import io.lazuli.host.process.RoleHostMessage.CodeEnded;
import io.lazuli.host.process.RoleHostMessage.CodeHung;
import io.lazuli.host.process.RoleHostMessage.CodeReady;
import io.lazuli.host.process.RoleHostMessage.Configure;
import io.lazuli.host.process.RoleHostMessage.EndCode;
import io.lazuli.host.process.RoleHostMessage.Heartbeat;
import io.lazuli.host.process.RoleHostMessage.Peers;
import io.lazuli.host.process.RoleHostMessage.StartCode;
import io.lazuli.host.process.RoleHostMessage.StopCode;
import io.lazuli.host.process.RoleHostMessage.Up;
import io.lazuli.role.CloudService;
import io.lazuli.spec.agent.NodeAgentProtocol.PeerInfo;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.WorkflowAccess;
import io.lazuli.spec.role.DatabaseAccess;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes and reads {@link RoleHostMessage}s as lines of JSON. Pure. */
final class RoleHostLine {

    /** Longest line either side reads. */
    static final int MAX_LINE_BYTES = 4 << 20;

    private static final ConfigParseOptions JSON = ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON);
    private static final String TYPE = "type";
    /** Records of logs are many, so they are no JSON. Their line ends travel as this separator, which also begins the line. */
    private static final char SEPARATOR = 0x1e;
    private static final Pattern LOGGED = Pattern.compile(SEPARATOR + "([0-9]{1,9}) ([A-Z]{1,10}) (.*)", Pattern.DOTALL);

    private RoleHostLine() {}

    /** One line, without its end. */
    static String write(RoleHostMessage message) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(TYPE, message.getClass().getSimpleName());
        switch (message) {
            case Configure configure -> configure(json, configure);
            case StartCode start -> code(json, start.code());
            case StopCode stop -> instance(json, stop.key(), stop.run());
            case EndCode end -> instance(json, end.key(), end.run());
            case Peers peers -> json.put("peers", peers.peers().stream()
                    .map(peer -> Map.of("instance", peer.key().toString(), "node", peer.node(), "state", peer.state().name())).toList());
            case RoleHostMessage.Logged logged -> {
                return "" + SEPARATOR + logged.index() + " " + logged.level() + " " + logged.text().replace('\n', SEPARATOR);
            }
            case Up up -> { }
            case Heartbeat heartbeat -> { }
            case CodeReady ready -> instance(json, ready.key(), ready.run());
            case CodeHung hung -> instance(json, hung.key(), hung.run());
            case RoleHostMessage.CodeProblem problem -> {
                instance(json, problem.key(), problem.run());
                json.put("error", problem.error());
            }
            case RoleHostMessage.CodeBlocked blocked -> {
                instance(json, blocked.key(), blocked.run());
                json.put("keys", blocked.keys());
            }
            case CodeEnded ended -> {
                instance(json, ended.key(), ended.run());
                json.put("error", ended.error());
                json.put("givenUp", ended.givenUp());
                json.put("exitCode", ended.exitCode());
            }
        }
        return ConfigValueFactory.fromMap(json).render(ConfigRenderOptions.concise());
    }

    /** Empty if the line is none of ours: role code can write to the role host's standard output behind our back. */
    static Optional<RoleHostMessage> read(String line) {
        Matcher logged = LOGGED.matcher(line);
        if (logged.matches()) {
            return Optional.of(new RoleHostMessage.Logged(
                    Integer.parseInt(logged.group(1)), logged.group(2), logged.group(3).replace(SEPARATOR, '\n')));
        }
        if (!line.startsWith("{")) {
            return Optional.empty();
        }
        try {
            return Optional.of(message(ConfigFactory.parseString(line, JSON)));
        } catch (ConfigException | IllegalArgumentException | ClassCastException | StackOverflowError e) {
            return Optional.empty();
        }
    }

    private static RoleHostMessage message(Config json) {
        String type = json.getString(TYPE);
        return switch (type) {
            case "Configure" -> new Configure(
                    json.getLong("nodePid"), Path.of(json.getString("logDirectory")), json.getLong("logMaxBytes"),
                    json.getLong("heartbeatIntervalMillis"),
                    storage(json),
                    new QueueSettings(
                            json.getLong("retryForMillis"), json.getLong("minBackoffMillis"), json.getLong("maxBackoffMillis"),
                            json.getLong("requestTimeoutMillis")),
                    json.getBoolean("relaysLogs"));
            case "StartCode" -> new StartCode(code(json));
            case "StopCode" -> new StopCode(key(json), json.getLong("run"));
            case "EndCode" -> new EndCode(key(json), json.getLong("run"));
            case "Peers" -> new Peers(json.getConfigList("peers").stream()
                    .map(peer -> new PeerInfo(key(peer), peer.getString("node"), InstanceState.valueOf(peer.getString("state")))).toList());
            case "Up" -> new Up();
            case "Heartbeat" -> new Heartbeat();
            case "CodeReady" -> new CodeReady(key(json), json.getLong("run"));
            case "CodeHung" -> new CodeHung(key(json), json.getLong("run"));
            case "CodeProblem" -> new RoleHostMessage.CodeProblem(key(json), json.getLong("run"), json.getString("error"));
            case "CodeBlocked" -> new RoleHostMessage.CodeBlocked(key(json), json.getLong("run"), json.getString("keys"));
            case "CodeEnded" -> new CodeEnded(
                    key(json), json.getLong("run"), json.getString("error"), json.getBoolean("givenUp"),
                    json.getInt("exitCode"));
            default -> throw new IllegalArgumentException("unknown message " + type);
        };
    }

    private static void configure(Map<String, Object> json, Configure configure) {
        json.put("nodePid", configure.nodePid());
        json.put("logDirectory", configure.logDirectory().toString());
        json.put("logMaxBytes", configure.logMaxBytes());
        json.put("heartbeatIntervalMillis", configure.heartbeatIntervalMillis());
        json.put("relaysLogs", configure.relaysLogs());
        storage(json, configure.access());
        json.put("retryForMillis", configure.queue().retryForMillis());
        json.put("minBackoffMillis", configure.queue().minBackoffMillis());
        json.put("maxBackoffMillis", configure.queue().maxBackoffMillis());
        json.put("requestTimeoutMillis", configure.queue().requestTimeoutMillis());
    }

    private static void storage(Map<String, Object> json, StorageAccess access) {
        json.put("connectionString", access.connectionString());
        json.put("queueEndpoints", access.queueEndpoints().stream().map(URI::toString).toList());
        json.put("account", access.account());
        json.put("accountKey", access.accountKey());
    }

    private static StorageAccess storage(Config json) {
        return new StorageAccess(
                json.getString("connectionString"), json.getStringList("queueEndpoints").stream().map(URI::create).toList(),
                json.getString("account"), json.getString("accountKey"));
    }

    private static void code(Map<String, Object> json, CodeSpec code) {
        instance(json, code.key(), code.run());
        json.put("generation", code.generation());
        json.put("kind", code.kind().name());
        json.put("roleClass", code.roleClass());
        json.put("settings", code.settings());
        json.put("stopTimeoutMillis", code.stopTimeoutMillis());
        json.put("interruptAfterMillis", code.interruptAfterMillis());
        json.put("jar", code.jars().jar().toString());
        json.put("libraries", code.jars().libraries().stream().map(Path::toString).toList());
        json.put("options", code.codeOptions().root().unwrapped());
        code.grant().storage().ifPresent(access -> storage(json, access));
        json.put("databases", code.grant().databases().stream().map(database -> Map.of(
                "name", database.name(), "host", database.host(), "port", database.port(), "user", database.user(),
                "password", database.password(), "parameters", database.parameters(), "knownAs", database.knownAs()))
                .toList());
        RunIdentity identity = code.grant().identity();
        json.put("endpoints", identity.endpoints().entrySet().stream()
                .collect(Collectors.toMap(endpoint -> endpoint.getKey().name(), Map.Entry::getValue)));
        identity.roleSecret().ifPresent(secret -> json.put("roleSecret", secret));
        json.put("arguments", code.arguments());
        json.put("memoryMib", code.memoryMib());
        json.put("host", code.place().host());
        json.put("port", code.place().port());
        json.put("workDirectory", code.place().workDirectory().toString());
        json.put("rolesUrl", code.place().rolesUrl().toString());
        json.put("linkPort", code.place().link().port());
        json.put("linkToken", code.place().link().token());
        json.put("maxFrameBytes", code.place().link().maxFrameBytes());
        json.put("workflowConnectionString", code.place().workflows().connectionString());
        json.put("workflowToken", code.place().workflows().token());
    }

    private static CodeSpec code(Config json) {
        Map<String, String> settings = texts(json, "settings");
        List<Path> libraries = json.getStringList("libraries").stream().map(Path::of).toList();
        return new CodeSpec(
                key(json), json.getLong("generation"), json.getLong("run"), RoleKind.valueOf(json.getString("kind")),
                json.getString("roleClass"), settings, json.getLong("stopTimeoutMillis"), json.getLong("interruptAfterMillis"),
                new RoleJars(Path.of(json.getString("jar")), libraries), RoleOptions.NONE, json.getInt("memoryMib"),
                new CodePlace(
                        json.getString("host"), json.getInt("port"), Path.of(json.getString("workDirectory")),
                        URI.create(json.getString("rolesUrl")),
                        new LinkAddress(json.getInt("linkPort"), json.getString("linkToken"), json.getInt("maxFrameBytes")),
                        new WorkflowAccess(json.getString("workflowConnectionString"), json.getString("workflowToken"))),
                json.getStringList("arguments"),
                new Grant(json.hasPath("account") ? Optional.of(storage(json)) : Optional.empty(), Map.of(), Optional.empty(),
                        json.hasPath("databases") ? json.getConfigList("databases").stream().map(RoleHostLine::database).toList()
                                : List.of()).with(identity(json)), Optional.empty(), json.getConfig("options"));
    }

    private static RunIdentity identity(Config json) {
        Map<CloudService, String> endpoints = new HashMap<>();
        texts(json, "endpoints").forEach((service, url) -> endpoints.put(CloudService.valueOf(service), url));
        return new RunIdentity(endpoints, Optional.of("roleSecret").filter(json::hasPath).map(json::getString), Optional.empty());
    }

    private static DatabaseAccess database(Config json) {
        return new DatabaseAccess(json.getString("name"), json.getString("host"), json.getInt("port"), json.getString("user"),
                json.getString("password"), texts(json, "parameters"), json.getString("knownAs"));
    }

    private static Map<String, String> texts(Config json, String path) {
        Map<String, String> texts = new HashMap<>();
        json.getObject(path).forEach((name, value) -> texts.put(name, (String) value.unwrapped()));
        return texts;
    }

    private static void instance(Map<String, Object> json, InstanceKey key, long run) {
        json.put("instance", key.toString());
        json.put("run", run);
    }

    private static InstanceKey key(Config json) {
        return InstanceKey.parse(json.getString("instance"));
    }
}
