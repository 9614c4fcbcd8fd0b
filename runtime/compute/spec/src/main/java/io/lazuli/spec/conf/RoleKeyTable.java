package io.lazuli.spec.conf;

import static io.lazuli.spec.conf.KeyScope.BEHAVIORS;
import static io.lazuli.spec.conf.KeyScope.ENTITIES;
import static io.lazuli.spec.conf.KeyScope.HTTP_ROLES;
import static io.lazuli.spec.conf.KeyScope.IMAGES;
import static io.lazuli.spec.conf.KeyScope.JOBS;
import static io.lazuli.spec.conf.KeyScope.NO_IMAGES;
import static io.lazuli.spec.conf.KeyScope.NO_JOBS;
import static io.lazuli.spec.conf.KeyScope.QUEUE_READERS;
import static io.lazuli.spec.conf.KeyScope.SIGN_IN_ROLES;
import static io.lazuli.spec.conf.KeyScope.WEB_ROLES;
import static io.lazuli.spec.conf.KeyScope.WITH_SIGN_IN;
import static io.lazuli.spec.conf.KeyScope.kinds;
import static io.lazuli.spec.conf.KeyScope.with;
import static io.lazuli.spec.conf.KeyScope.without;
import static io.lazuli.spec.conf.KeyType.BLOCK;
import static io.lazuli.spec.conf.KeyType.FLAG;
import static io.lazuli.spec.conf.KeyType.bytes;
import static io.lazuli.spec.conf.KeyType.choice;
import static io.lazuli.spec.conf.KeyType.count;
import static io.lazuli.spec.conf.KeyType.duration;
import static io.lazuli.spec.conf.KeyType.entries;
import static io.lazuli.spec.conf.KeyType.list;
import static io.lazuli.spec.conf.KeyType.mebibytes;
import static io.lazuli.spec.conf.KeyType.text;
import static io.lazuli.spec.conf.KeyType.unread;
import static io.lazuli.spec.conf.RoleKey.Trait.AT_TOP;
import static io.lazuli.spec.conf.RoleKey.Trait.DERIVED;
import static io.lazuli.spec.conf.RoleKey.Trait.IN_PLACE;
import static io.lazuli.spec.conf.RoleKey.Trait.LIST_BY_HAND;
import static io.lazuli.spec.conf.RoleKey.Trait.NOT_NULL;
import static io.lazuli.spec.conf.RoleKey.Trait.TO_ROLE_HOST;
import static io.lazuli.spec.conf.RoleKey.Trait.UNDOUBTED;
import static io.lazuli.spec.conf.StoredSection.ENTITY;
import static io.lazuli.spec.conf.StoredSection.GATEWAY;
import static io.lazuli.spec.conf.StoredSection.HEALTH;
import static io.lazuli.spec.conf.StoredSection.IDENTITY;
import static io.lazuli.spec.conf.StoredSection.IMAGE;
import static io.lazuli.spec.conf.StoredSection.JOB;
import static io.lazuli.spec.conf.StoredSection.MORE_OPTIONS;
import static io.lazuli.spec.conf.StoredSection.NETWORK;
import static io.lazuli.spec.conf.StoredSection.OPTIONS;
import static io.lazuli.spec.conf.StoredSection.PROCESS;
import static io.lazuli.spec.conf.StoredSection.QUEUE;
import static io.lazuli.spec.conf.StoredSection.ROLE;
import static io.lazuli.spec.conf.StoredSection.SCALE;
import static io.lazuli.spec.conf.StoredSection.SIZING;
import static io.lazuli.spec.conf.StoredSection.VOLUMES;
import static io.lazuli.spec.conf.StoredSection.WEB;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.PageKeys;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.Durability;
import io.lazuli.spec.role.EntityOptions;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.SignInRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * All keys of {@code service.conf}. The parser, {@code --key}, {@code diff}, the format levels, the stored form and the manual's
 * page follow from these rows.
 *
 * <p>The order matters twice. Rows are read in this order, so a row can use those before it. And the fields of a section are
 * stored in this order, so a new row goes after the others of its section.
 */
public final class RoleKeyTable {

    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    /** In the place of an option: the value was checked against the package's files when the package was stored. */
    private static final String PACKAGE_ONLY = "";
    private static final int MAX_SCALE_TARGET = 1_000_000_000;

    private static final KeyType<RoleKind> KIND = choice(RoleKind.values());
    private static final KeyType<Integer> CONCURRENCY = count(1, QueueOptions.MAX_CONCURRENCY);
    private static final KeyType<String> PATH = text("a path; `\".\"` is the whole package", WebConf::path);
    private static final KeyType<String> PAGE = text("a file of the package, up to 256 KiB", GatewayConf::page);
    private static final KeyType<String> TIME_ZONE = text("a zone such as `Europe/Berlin`", JobConf::timeZone);
    private static final KeyType<List<String>> WORDS = list("a list of words", ImageConf::words, " ");
    private static final KeyType<List<String>> ROLES = list("a list of roles", ImageConf::names, ", ");
    private static final KeyType<List<String>> RANGES =
            list("1 to 32 addresses or ranges such as `10.0.0.0/8`", NetworkConf::clientNetworks, ", ");
    private static final KeyType<Long> SILENCE = duration(GatewayConf.MIN_TIMEOUT_MILLIS, GatewayConf.MAX_TIMEOUT_MILLIS);

    private static final Predicate<RoleSpec> ALWAYS = role -> true;
    private static final Predicate<RoleSpec> NEVER = role -> false;
    private static final Predicate<RoleSpec> IS_JOB = role -> role.kind() == RoleKind.JOB;
    private static final Predicate<RoleSpec> IS_ENTITY = role -> role.kind() == RoleKind.ENTITY;
    private static final Predicate<RoleSpec> HAS_UPDATE_ORDER =
            role -> role.options().maxUnavailable() != 0 || role.options().beforeUpdate() != 0;

    public static final List<RoleKey<?>> ROWS = List.of(
            // The code of a role.
            derived("").in(ROLE, "name"),
            key("kind", KIND, "What the role is; see [Kinds](#kinds).")
                    .in(ROLE, "kind").byDefault("must be set", role -> KIND.reader().read(role, "kind")).setBy(PACKAGE_ONLY)
                    .since(RoleFeature.UPDATES, kind -> kind == RoleKind.JOB)
                    .since(RoleFeature.ROLE_STATE, kind -> kind == RoleKind.QUEUE || kind == RoleKind.ENTITY)
                    .since(RoleFeature.WORKFLOWS, kind -> kind == RoleKind.WORKFLOW).shownIf(ALWAYS),
            key("image", text("a reference such as `nginx:1.27`", ImageConf::reference),
                    "The image that the role runs; `deploy` resolves it, and notes its digest in the package as `image-lock`.")
                    .in(IMAGE, "reference").byDefault("none", ImageConf::withoutImage).setBy(PACKAGE_ONLY).with(IN_PLACE)
                    .only(new KeyScope(
                            "web roles, workers and jobs", RoleConf::canBeProgram, "an image has kind = web, worker or job")),
            derived("image.digest", role -> role.image().map(ImageLock.Entry::digest).orElse(""))
                    .in(IMAGE, "digest").with(IN_PLACE),
            key("command", WORDS.readBy(RoleConf::command),
                    "The program and its arguments; for an image the words after its entrypoint, which `--key` can set too.")
                    .in(OPTIONS, "command").byDefault("the executable jar, or the image's", RoleConf::defaultCommand)
                    .setBy(PACKAGE_ONLY).with(LIST_BY_HAND).shownIf(role -> !role.options().web().runsWar())
                    .only(new KeyScope("web roles, workers and jobs", role -> RoleConf.canBeProgram(role) || role.has("class"),
                            "a program has kind = web, worker or job; an actor needs a 'class', as does a queue role, an entity"
                                    + " or a workflow")),
            key("class", text("the name of a class", RoleConf::roleClass), "It needs a public constructor without parameters.")
                    .in(ROLE, "roleClass", "class").only(NO_IMAGES).setBy(PACKAGE_ONLY)
                    .byDefault("the only one in `META-INF/services`", role -> RoleConf.roleClass(role, "class"))
                    .shownIf(role -> !role.options().web().servesSite()),
            key("isolation", choice(Isolation.values()).readBy(RoleConf::isolation), "`node` is only for trusted classes.")
                    .in(ROLE, "isolation").setBy(PACKAGE_ONLY).shownIf(ALWAYS).byDefault("`service`; `process` for a program",
                            role -> role.options().isProgram() ? Isolation.PROCESS : Isolation.SERVICE),
            key("memory", mebibytes(PackageLimits.MIN_MEMORY_MIB, PackageLimits.MAX_MEMORY_MIB),
                    "The heap of a class or of `java`; other programs are told it, and only `resources.memory` limits them.")
                    .in(ROLE, "memoryMib").byDefault("128 MiB; 512 MiB for a Java program", RoleConf::defaultMemoryMib)
                    .setBy("--memory").shownIf(ALWAYS),
            key("stop-timeout", duration(0, PackageLimits.MAX_STOP_TIMEOUT_MILLIS), "The time to stop, before it is killed.")
                    .in(ROLE, "stopTimeoutMillis").with(NOT_NULL).shownIf(ALWAYS),
            key("instances", count(0, PackageLimits.MAX_INSTANCES_PER_ROLE).readBy(RoleConf::instances),
                    "How many run; a cloud allows 200 unless `lazuli.fabric.max-instances-per-role` says otherwise.")
                    .in(ROLE, "instances").byDefault("1", role -> role.is(RoleKind.JOB) ? 0 : 1).only(NO_JOBS)
                    .setBy("--count").with(IN_PLACE, NOT_NULL).shownIf(ALWAYS),
            key("settings", entries("up to 256 texts, numbers and booleans by name; 512 for an image", RoleSettings::read,
                    value -> value),
                    "A class reads them with `context.setting(NAME)`, and a program gets them as variables.")
                    .in(ROLE, "settings").setBy("--set").with(NOT_NULL)
                    .sinceIf(RoleFeature.several(FormatLevel.COMPOSE, "more than 256 settings for an image"),
                            role -> role.settingNames().size() > PackageLimits.MAX_SETTINGS_PER_ROLE),
            derived("").addedTo(ROLE, "secrets", RoleFeature.SECRETS),
            key("required-settings", list("a list of names", RoleSettings::required, ", "),
                    "The settings that must have a value when the package is deployed.").setBy(PACKAGE_ONLY).with(NOT_NULL),

            // Its health, its addresses and its updates.
            key("health", text("a path such as `/health`", RoleConf::healthPath), "The path of the health check.")
                    .in(OPTIONS, "healthPath").byDefault("none; an open port passes").only(WEB_ROLES),
            key("start-timeout", duration(SECOND, HOUR), "How long an instance may take to become Ready.")
                    .in(OPTIONS, "startTimeoutMillis").byDefault("the node's, 5 min"),
            key("heartbeat", duration(SECOND, DAY), "The longest time between two calls of `context.heartbeat()`. For entities, "
                    + "the longest time that a key may hold a thread.")
                    .in(OPTIONS, "heartbeatTimeoutMillis").setBy(PACKAGE_ONLY).with(TO_ROLE_HOST).only(NO_IMAGES,
                            new KeyScope("classes", role -> !role.options().isProgram(),
                                    "is only for a class, because a program cannot give one; a web program has 'health'"),
                            without("site", "is only for a class, because a static site cannot give one"),
                            new KeyScope("not workflows", role -> !role.is(RoleKind.WORKFLOW),
                                    "is not for kind = workflow; give its steps a time limit"))
                    .since(RoleFeature.several(FormatLevel.ACTORS, "entities with a heartbeat"), RoleKind.ENTITY),
            derived("").in(OPTIONS, "ownHeap"),
            key("routes", list("a list of up to 250 texts", RoleConf::routes, ","),
                    "Addresses beside the default names: `HOST`, `*.DOMAIN`, `HOST/PREFIX` or `/PREFIX`.")
                    .in(OPTIONS, "routes").byDefault("none", EntityConf::routes).only(WEB_ROLES).setBy("--route").with(IN_PLACE)
                    .since(RoleFeature.several(FormatLevel.GATEWAY, Route.OF_GATEWAY_LEVEL), Route::needGatewayLevel),
            key("max-unavailable", count(1, PackageLimits.MAX_INSTANCES_PER_ROLE), "How many instances an update stops at once.")
                    .addedTo(OPTIONS, "maxUnavailable", RoleFeature.UPDATES).storedIf(HAS_UPDATE_ORDER).byDefault("1")
                    .only(new KeyScope("workers without `ports`, actors, queue roles and workflows",
                            role -> !role.spec().kind().overlaps() && !role.is(RoleKind.JOB),
                            "is only for workers, actors, queue roles and workflows, because an update stops no others first")),
            top(JobConf.BEFORE_UPDATE, "a list of jobs", "The jobs that run before each update, in this order.")
                    .addedTo(OPTIONS, "beforeUpdate", RoleFeature.UPDATES).storedIf(HAS_UPDATE_ORDER),

            // Jobs.
            key("schedule", text("a cron expression", JobConf::schedule), "When the job runs by itself.")
                    .in(JOB, "schedule").only(JOBS),
            key("time-zone", TIME_ZONE, "The zone of the schedule.").in(JOB, "timeZone").only(JOBS).shownIf(IS_JOB),
            key("retries", count(0, JobOptions.MAX_RETRIES), "How often a failed or lost run is repeated.")
                    .in(JOB, "retries").only(JOBS),
            key("overlap", FLAG, "Whether a run may start while another one goes on or waits for its retry.")
                    .in(JOB, "overlap").only(JOBS).shownIf(IS_JOB),
            key("timeout", duration(JobOptions.MIN_TIMEOUT_MILLIS, JobOptions.MAX_TIMEOUT_MILLIS),
                    "A run that takes longer is stopped and fails.").in(JOB, "timeoutMillis").only(JOBS),

            // Web roles.
            key("health-timeout", duration(100, 5 * MINUTE), "How long one request of a health check may take.")
                    .in(WEB, "healthTimeoutMillis").byDefault("the node's, 2 s").only(WEB_ROLES),
            key("health-interval", duration(100, 5 * MINUTE), "The time between two health checks that pass.")
                    .in(WEB, "healthIntervalMillis").byDefault("the node's, 1 s").only(WEB_ROLES),
            key("health-statuses", text("such as `\"200, 401\"`", WebConf::healthStatuses), "The statuses that pass a check.")
                    .in(WEB, "healthStatuses").byDefault("`200-399`").only(WEB_ROLES, with("health", "needs a path in 'health'")),
            key("affinity", choice(List.of(true, false), "cookie", "none"), "A cookie keeps a browser with its instance.")
                    .in(WEB, "cookieAffinity").byDefault("`none`; `cookie` for a WAR", role -> role.has(WebConf.WAR))
                    .only(WEB_ROLES).shownIf(role -> role.options().web().cookieAffinity() || role.options().web().runsWar()),
            key("request-target", choice(List.of(false, true), "encoded", "raw"),
                    "With `raw` the gateway passes path and query on as they came.").in(WEB, "rawTarget").only(WEB_ROLES),
            key(WebConf.WAR, PATH.readBy(WebConf::codePath), "The file or folder that the servlet container runs.")
                    .in(WEB, "war").only(NO_IMAGES, WEB_ROLES).setBy(PACKAGE_ONLY),
            key("sessions", choice(List.of(false, true), "memory", "stored"), "`stored` keeps sessions in the cloud's storage.")
                    .in(WEB, "storedSessions")
                    .only(WEB_ROLES, with(WebConf.WAR, "is only for a WAR that Lazuli's servlet container runs")),
            key(WebConf.SITE, PATH.readBy(WebConf::codePath), "The folder that is served as a static site.")
                    .in(WEB, "site").only(NO_IMAGES, WEB_ROLES).setBy(PACKAGE_ONLY).with(TO_ROLE_HOST),
            key("fallback", text("a file in the site's folder", WebConf::path), "It answers for pages that do not exist.")
                    .in(WEB, "fallback").only(WEB_ROLES, with(WebConf.SITE, "is only for a static site")).with(TO_ROLE_HOST),

            // Queues.
            ofQueue("queue", text("3 to 56 of a-z, 0-9 and single hyphens", QueueConf::name), "name", "The queue that it reads.")
                    .byDefault("the name of a queue role", QueueConf::defaultName).only(QUEUE_READERS)
                    .since(RoleFeature.several(FormatLevel.ACTORS, "actors with a queue"), RoleKind.ACTOR),
            ofQueue("concurrency", CONCURRENCY, "concurrency", "How many messages or steps one instance handles at once.")
                    .byDefault("16; 64 for a workflow").readIf(role -> !role.is(RoleKind.WORKFLOW))
                    .only(new KeyScope("queue roles, actors and entities with a `queue`, and workflows",
                            QUEUE_READERS.takes().or(role -> role.is(RoleKind.WORKFLOW)), QUEUE_READERS.problem())),
            ofQueue("max-attempts", count(1, QueueOptions.MAX_ATTEMPTS), "maxAttempts",
                    "After so many failed attempts a message goes to the poison queue.").only(QUEUE_READERS),
            ofQueue("encoding", choice(List.of(false, true), "text", "base64"), "base64",
                    "`base64` decodes to UTF-8, as for Azure Functions.").only(QUEUE_READERS, new KeyScope(
                            "only `text` with `blobs`", role -> !role.has("blobs") || role.string("encoding").equals("text"),
                            "is not for a role with 'blobs', whose messages the cloud writes")),
            ofQueue("retry-delay", duration(0, QueueOptions.MAX_RETRY_DELAY_MILLIS), "retryDelayMillis",
                    "The wait after the first failure, rounded up to seconds; it doubles up to 1 h.").only(QUEUE_READERS),
            ofQueue("visibility-timeout", duration(5 * SECOND, HOUR), "visibilityTimeoutMillis",
                    "How long the message of a dead instance stays hidden; a handler may take longer.").only(QUEUE_READERS),
            key("blobs", text("`CONTAINER[/PREFIX]`", QueueConf::blobs), "The blobs whose changes the role takes.")
                    .addedTo(QUEUE, "blobs", RoleFeature.one(FormatLevel.SYNC, "the key blobs").atUpload("")).with(TO_ROLE_HOST)
                    .only(kinds("queue roles", "is only for kind = queue", RoleKind.QUEUE),
                            without("queue", "cannot be set together with 'queue': a role takes either the changes of blobs, for"
                                    + " which the cloud keeps a queue, or the messages of a queue of yours")),

            // Entities.
            key("state", text("a command without data", SettingsReader::string), "`lazuli entities --key` shows its answer.")
                    .in(ENTITY, "stateCommand").only(ENTITIES).setBy(PACKAGE_ONLY),
            key("idle-timeout", duration(SECOND, 30 * DAY), "The time from a key's last command to its sleep.")
                    .in(ENTITY, "idleTimeoutMillis").only(ENTITIES).shownIf(IS_ENTITY),
            key("max-live", count(1, EntityOptions.MAX_LIVE), "Beyond so many live keys an instance puts old ones to sleep.")
                    .in(ENTITY, "maxLive").only(ENTITIES).shownIf(IS_ENTITY),
            key("http", list("a list of up to 100 commands", EntityConf::commands, ", "), "The gateway passes these on.")
                    .in(ENTITY, "httpCommands").only(ENTITIES).setBy(PACKAGE_ONLY).with(TO_ROLE_HOST),
            key("writes", choice(List.of(false, true), "one-by-one", "pipelined"),
                    "With `pipelined` a key goes on while its events are being stored.")
                    .addedTo(ENTITY, "pipelined", RoleFeature.unnamed(FormatLevel.BATCHES)).only(ENTITIES).with(TO_ROLE_HOST),

            // Ports.
            key(NetworkConf.PRIVATE, FLAG, "Whether only its project reaches the role's HTTP.")
                    .in(NETWORK, "isPrivate", "private").only(HTTP_ROLES.saying("is only for kind = web and for entities with"
                            + " 'http'; the ports of other roles are private unless they are published")),
            key(NetworkConf.CLIENT_NETWORKS, RANGES, "The gateway takes requests only from these; public ports have their own.")
                    .in(NETWORK, "clientNetworks").byDefault("all clients")
                    .only(HTTP_ROLES.saying("is only for kind = web and for entities with 'http'; a public port has its own, as"
                            + " in publish { ssh { port = 2222, client-networks = [\"10.0.0.0/8\"] } }"),
                            new KeyScope("not with `private`", role -> !role.options().network().isPrivate(),
                                    "has no effect on a private role, which only its project reaches")),
            key(NetworkConf.PORTS, entries("1 to 65,535", NetworkConf::ports, String::valueOf),
                    "One of up to 16 TCP ports on which each instance listens; not 80 for a web role, nor for a static site.")
                    .in(NETWORK, "ports").byName(NetworkConf.OF_PORT, NetworkConf.NO_KEY_OF_PORT)
                    .only(new KeyScope("web roles and workers",
                            role -> role.is(RoleKind.WEB, RoleKind.WORKER) || role.entries(NetworkConf.PORTS).isEmpty(),
                            "is only for kind = web and kind = worker")),
            key(NetworkConf.PUBLISH, list("a number, `off` or a block", NetworkConf::published, "").shownBy(NetworkConf::values),
                    "Every edge machine offers the port that `ports` declares under this name.")
                    .in(NETWORK, "published").byName(NetworkConf.OF_PORT, NetworkConf.NO_KEY_OF_PORT),
            key("publish.NAME.port", NetworkConf.PORT_NUMBER, "The public number, or `off`; by hand it is `publish.NAME`.")
                    .since(RoleFeature.NETWORKS).byDefault("must be set").with(UNDOUBTED),
            key("publish.NAME.tls", unread("`on`, `off` or a host"), "The edge ends TLS with the certificate of this host.")
                    .since(RoleFeature.NETWORKS).byDefault("`off`"),
            key("publish.NAME.proxy-protocol", NetworkConf.PROXY_VERSION, "A PROXY header tells the client's address.")
                    .since(RoleFeature.NETWORKS).byDefault("`off`"),
            key("publish.NAME.client-networks", RANGES, "The clients that may connect.")
                    .since(RoleFeature.NETWORKS).byDefault("all clients"),
            key(EndpointConf.KEY, entries("up to 8 blocks by name", EndpointConf::ports, String::valueOf),
                    "Further HTTP ports of the image. Each gets the default names that a role of its name would have.")
                    .addedTo(NETWORK, "endpoints", RoleFeature.ENDPOINTS).only(WEB_ROLES, IMAGES).setBy(PACKAGE_ONLY),
            key("endpoints.NAME.port", NetworkConf.PORT_NUMBER, "The port on which the image serves the endpoint.")
                    .since(RoleFeature.ENDPOINTS).byDefault("must be set").setBy(PACKAGE_ONLY).with(UNDOUBTED),
            key("endpoints.NAME.routes", unread("a list of up to 250 texts"), "Its further addresses, as in `routes`.")
                    .since(RoleFeature.ENDPOINTS).byDefault("none").setBy("--route").with(IN_PLACE),
            derived("", EndpointConf::routes).addedTo(NETWORK, "endpointRoutes", RoleFeature.ENDPOINTS).with(IN_PLACE),

            // The gateway.
            key("protocol", choice(HttpProtocol.values()).readBy(GatewayConf::protocol),
                    "What a program or image speaks without TLS; a class, a WAR and a site have `http1`.")
                    .in(GATEWAY, "protocol").only(HTTP_ROLES),
            key("health-service", text("a name such as `shop.Cart`", GatewayConf::healthService),
                    "The name for which gRPC's health check asks; it needs `protocol = grpc` and no `health`.")
                    .in(GATEWAY, "healthService").byDefault("the whole server").only(HTTP_ROLES),
            ofPolicy("compression", KeyType.of("`on` or `off`", SettingsReader::bool, on -> on ? "on" : "off"),
                    "Whether answers are compressed; a static site's always are.").in(GATEWAY, "policy.compression"),
            ofPolicy(GatewayConf.CANONICAL_HOST, text("a route's host or a default name", GatewayConf::canonicalHost),
                    "The host to which the role's other hosts redirect.").in(GATEWAY, "policy.canonicalHost"),
            ofPolicy(GatewayConf.SILENCE_TIMEOUT, SILENCE, "How long a request may go without a byte in either direction.")
                    .in(GATEWAY, "policy.limits.silenceTimeoutMillis").byDefault("the node's, 60 s"),
            ofPolicy(GatewayConf.STREAM_SILENCE_TIMEOUT, SILENCE, "The same for WebSockets, event streams and gRPC.")
                    .in(GATEWAY, "policy.limits.streamSilenceTimeoutMillis").byDefault("the node's, 1 h"),
            ofPolicy(GatewayConf.MAX_BODY_SIZE, bytes(1, GatewayConf.MAX_BODY_BYTES), "The largest body of a request.")
                    .in(GATEWAY, "policy.limits.maxBodyBytes").byDefault("the node's, 1 GiB"),
            ofPolicy("rate-limit", KeyType.of("`off`, `100/s`, `30/m` or `5000/h`", GatewayConf::rateRequests, String::valueOf),
                    "The requests of one client address, up to 1,000,000.").in(GATEWAY, "policy.limits.rateRequests")
                    .byDefault("`off`").shownAs(GatewayConf::rateText),
            derived("", GatewayConf::ratePeriodMillis).in(GATEWAY, "policy.limits.ratePeriodMillis").with(IN_PLACE),
            ofPolicy("rate-burst", count(1, GatewayConf.MAX_RATE_REQUESTS), "How many of these requests may come at once.")
                    .in(GATEWAY, "policy.limits.rateBurst").only(with("rate-limit", "needs a 'rate-limit', such as 100/s"))
                    .readIf(role -> role.options().web().policy().limits().rateRequests() > 0)
                    .byDefault("the count of `rate-limit`", role -> role.options().web().policy().limits().rateRequests()),
            ofPolicy(PageKeys.ERROR, PAGE, "The page that replaces the gateway's own errors for the role.")
                    .in(GATEWAY, "policy.errorPage.path", "errorPage").byDefault("that of the role `web`"),
            ofPolicy(PageKeys.MAINTENANCE, PAGE, "The page that the gateway shows during maintenance.")
                    .in(GATEWAY, "policy.maintenancePage.path", "maintenancePage").byDefault("that of the role `web`"),
            ofPolicy(GatewayConf.RESPONSE_HEADERS,
                    entries("a text in ASCII", ResponseHeaderConf::read, value -> value.isEmpty() ? "\"\"" : value),
                    "One of up to 32 headers that every answer gets; an empty value removes the header.")
                    .in(GATEWAY, "policy.responseHeaders").byName(ResponseHeaderConf.OF_HEADER,
                            "names no header; write it as in web.response-headers.X-Frame-Options=DENY"),

            // The size and the number of instances.
            key("resources", BLOCK, "What one instance needs and may use.").since(RoleFeature.SCALING),
            key("resources.memory", mebibytes(PackageLimits.MIN_MEMORY_MIB, 1 << 20), "Its memory; above that it is killed.")
                    .in(SIZING, "resources.memoryMib").with(UNDOUBTED),
            key("resources.cpu", KeyType.of("0.01 to 1,024, or such as `500m`", SizingConf::millicores, count -> count + "m"),
                    "Its cores; beyond them it has to wait.").in(SIZING, "resources.cpuMillicores").byDefault("none"),
            key("rebalance", KeyType.of("`true` or `false`", (role, key) -> !role.bool(key), pinned -> String.valueOf(!pinned)),
                    "Whether its instances may be moved to even out the nodes.")
                    .in(SIZING, "pinned").only(NO_JOBS).with(IN_PLACE),
            key("scale", BLOCK, "A rule by which the count follows the work.")
                    .since(RoleFeature.SCALING).only(NO_JOBS).with(IN_PLACE),
            ofScale("min", count(0, PackageLimits.MAX_INSTANCES_PER_ROLE), "min", "The fewest instances.")
                    .byDefault("1", role -> role.has("scale") ? 1 : 0).with(UNDOUBTED).shownIf(SCALE::isUsedBy),
            ofScale("max", count(1, PackageLimits.MAX_INSTANCES_PER_ROLE), "max", "The most instances.").with(UNDOUBTED)
                    .byDefault("10, or `min` if that is more",
                            role -> role.has("scale") ? Math.max(role.spec().scaleRule().min(), 10) : 0),
            ofScale("messages-per-instance", count(1, MAX_SCALE_TARGET), "messagesPerInstance",
                    "One instance for so many messages of the queue.")
                    .byDefault("100 with `scale.queue`, or in a rule without a target",
                            role -> role.has("scale.queue") || SizingConf.implies(role, SizingConf::hasQueue) ? 100 : 0)
                    .only(new KeyScope("with a queue", SizingConf::hasQueue, "needs a queue; name it in scale.queue")),
            ofScale("queue", text("the name of a queue", SizingConf::queue), "queue", "The queue whose messages count.")
                    .byDefault("the role's own"),
            ofScale("requests-per-instance", count(1, MAX_SCALE_TARGET), "requestsPerInstance",
                    "One instance for so many requests or connections under way.")
                    .byDefault("20 in a rule without a target", role -> SizingConf.implies(role, SizingConf::listens) ? 20 : 0)
                    .only(new KeyScope("roles that take requests or have ports", SizingConf::listens,
                            "is only for roles that take requests or have ports")),
            ofScale("work-per-instance", count(1, MAX_SCALE_TARGET), "workPerInstance", "One instance for so many open tasks.")
                    .byDefault("100 in a rule without a target",
                            role -> SizingConf.implies(role, own -> own.is(RoleKind.WORKFLOW)) ? 100 : 0)
                    .only(kinds("workflows", "is only for kind = workflow", RoleKind.WORKFLOW)),
            ofScale("cpu-percent", count(1, 10_000), "cpuPercent",
                    "The mean CPU of an instance, in percent of its `resources.cpu` or else of one core.").with(UNDOUBTED)
                    .byDefault("70 in a rule without any other target",
                            role -> SizingConf.implies(role, own -> !SizingConf.hasWork(own)) ? 70 : 0),
            ofScale("timetable", text("such as `\"Mon-Fri 08:00-18:00 = 5\"`", SizingConf::timetable), "timetable",
                    "The fewest instances by the time of the week; a list can have 32 entries."),
            ofScale("time-zone", TIME_ZONE, "timeZone", "The zone of the timetable.")
                    .only(with("scale.timetable", "is only for a timetable"))
                    .shownIf(role -> !role.scaleRule().timetable().isEmpty()),
            ofScale("shrink-after", duration(SECOND, DAY), "shrinkAfterMillis",
                    "How long fewer instances must have been enough before the count falls.").shownIf(SCALE::isUsedBy),

            // Identities and the sign-in.
            key("identity", choice(List.of(true, false), "on", "off").readBy(IdentityConf::managed),
                    "Whether the role gets a managed identity in the place of a key.").in(IDENTITY, "managed"),
            key(IdentityConf.SIGN_IN, choice(SignInRule.Mode.values()), "Whether the gateway signs the role's users in.")
                    .in(IDENTITY, "signIn.mode", "signIn").only(SIGN_IN_ROLES),
            key(IdentityConf.GROUPS, list("a list of groups", IdentityConf::groups, ", "), "A caller needs one of these groups.")
                    .in(IDENTITY, "signIn.groups").byDefault("local users and clients").only(SIGN_IN_ROLES, WITH_SIGN_IN),
            key(IdentityConf.EXEMPT, list("a list of paths", IdentityConf::exempt, ", "), "The paths that need no sign-in.")
                    .in(IDENTITY, "signIn.exempt").only(SIGN_IN_ROLES, WITH_SIGN_IN),
            key(IdentityConf.ORIGINS, list("a list of origins", IdentityConf::origins, ", "),
                    "The origins whose pages may call the role with a bearer token.").only(SIGN_IN_ROLES, WITH_SIGN_IN)
                    .addedTo(IDENTITY, "signIn.origins", RoleFeature.one(FormatLevel.ISOLATION, "the key sign-in-origins")
                            .atUpload("sign-ins with the key sign-in-origins")),

            // Images, and the order of starts.
            key("port", NetworkConf.PORT_NUMBER, "The port on which the image serves HTTP.")
                    .in(IMAGE, "webPort").byDefault("must be set", ImageConf::withoutPort).with(UNDOUBTED).only(IMAGES,
                            kinds("web roles", "is only for kind = web; other roles have 'ports' or 'any-port'", RoleKind.WEB)),
            key("any-port", FLAG, "Whether the roles of its deployment reach all its TCP ports.")
                    .in(IMAGE, "anyPort").only(IMAGES),
            derived("files.digest", MountedFiles::digest).in(IMAGE, "filesDigest"),
            key("image.architectures", ImageConf.MANIFESTS, "").in(IMAGE, "manifests").with(DERIVED)
                    .byDefault("", role -> role.image().map(ImageLock.Entry::manifests).orElse(Map.of())),
            key(MountedFiles.KEY, entries("up to 64 of `\"/INSIDE\" = PATH`", MountedFiles::read, path -> path),
                    "Files and folders of the package, mounted read-only; a folder at a volume's path is its first content.")
                    .in(IMAGE, "files").only(IMAGES).setBy(PACKAGE_ONLY)
                    .sinceIf(RoleFeature.several(FormatLevel.COMPOSE, "volumes that begin with files of the package"),
                            role -> !FirstContents.of(role.options()).isEmpty()),
            key(ImageConf.ALIASES, list("up to 16 host names", ImageConf::aliases, ", "), "Further names within its deployment.")
                    .in(IMAGE, "aliases").only(IMAGES).with(LIST_BY_HAND),
            key(DependencyConf.DEPENDS_ON, ROLES, "It starts when each role has a Ready instance, and each job has succeeded.")
                    .in(IMAGE, "dependsOn").with(LIST_BY_HAND),
            key(DependencyConf.STARTS_AFTER, ROLES, "It starts when each role has a started instance, healthy or not.")
                    .in(IMAGE, "startsAfter").with(LIST_BY_HAND),
            derived("", role -> role.has("entrypoint")).in(PROCESS, "replacesEntrypoint"),
            ofImage("working-directory", text("an absolute path", ImageConf::directory), "Where the program starts.")
                    .in(PROCESS, "workingDirectory"),
            ofImage("user", text("`USER` or `USER:GROUP`", ImageConf::user), "Who runs the program, by name or number.")
                    .in(PROCESS, "user"),
            ofImage("stop-signal", text("such as `SIGQUIT`", ImageConf::stopSignal), "The signal that asks the program to stop.")
                    .in(PROCESS, "stopSignal"),
            ofImage("entrypoint", WORDS.shownBy((key, words) -> Map.of(key, words.isEmpty() ? "[]" : String.join(" ", words))),
                    "A new one drops the image's command; `[]` means none.").in(PROCESS, "entrypoint").with(LIST_BY_HAND)
                    .shownIf(role -> role.options().image().process().replacesEntrypoint()),
            key("restart", choice(List.of(false, true), "always", "on-failure"),
                    "With `on-failure` an instance whose program exits with 0 is done until the next deploy.")
                    .addedTo(PROCESS, "mayFinish", FormatLevel.COMPOSE).with(IN_PLACE)
                    .only(IMAGES, NO_JOBS.saying("is not for a job, whose runs end anyway; 'retries' repeats a failed one")),
            ofImage(ImageConf.HEALTH_CHECK, KeyType.of("`on`, `off` or a block", ImageConf::healthCheckIsOff, off -> "off"),
                    "The health check that runs beside the program.").in(HEALTH, "disabled"),
            ofImage("health-check.interval", duration(100, DAY), "The time between two checks.")
                    .in(HEALTH, "intervalMillis").with(UNDOUBTED),
            ofImage("health-check.timeout", duration(100, DAY), "How long one check may take.").in(HEALTH, "timeoutMillis"),
            ofImage("health-check.start-period", duration(0, DAY), "Failures do not count for so long after a start.")
                    .in(HEALTH, "startPeriodMillis").with(UNDOUBTED),
            ofImage("health-check.retries", count(0, 100_000), "So many failures in a row make the instance Unhealthy.")
                    .in(HEALTH, "retries").with(UNDOUBTED),
            ofImage("health-check.command", WORDS, "It runs without a shell, and passes with exit code 0.")
                    .in(HEALTH, "command").with(LIST_BY_HAND),
            key("embed-secrets", FLAG, "Whether `$(secret:KEY)` in settings, commands and mounted files is replaced.")
                    .addedTo(IMAGE, "container.embedsSecrets", FormatLevel.COMPOSE).only(IMAGES),
            key(TmpfsConf.KEY, entries("up to 16 of `\"/INSIDE\" = OPTIONS`", TmpfsConf::read, text -> '"' + text + '"'),
                    "Directories in memory, with the options `size`, `mode`, `uid`, `gid`, `exec`, `noexec` and `ro`.")
                    .addedTo(IMAGE, "container.tmpfs", FormatLevel.COMPOSE).only(IMAGES).setBy(PACKAGE_ONLY),
            key("node-time-zone", FLAG, "Whether `/etc/localtime` and `/etc/timezone` give the zone of the node.")
                    .addedTo(IMAGE, "container.nodeTimeZone", FormatLevel.COMPOSE).only(IMAGES),

            // Volumes.
            key(VolumeConf.UPDATE, choice(List.of(true, false), "stop-first", "default"),
                    "With `stop-first` or a volume, an instance stops before its successor starts.").in(VOLUMES, "stopFirst")
                    .only(NO_JOBS.saying("a job has no instances that an update could stop; remove this key")),
            key(VolumeConf.VOLUMES_OF, unread("a role, or `\"\"` for none"), "The role whose volumes a program uses.")
                    .in(VOLUMES, "ownerRole").byDefault("the role with volumes, for a job in `before-update`")
                    .readIf(role -> false).only(JOBS.saying(
                            "is only for kind = job; instances share a volume by volumes.NAME.shared = true")),
            derived("").in(VOLUMES, "ownerIndex"),
            key(VolumeConf.VOLUMES, list("`on`, `off` or a block", VolumeConf::mounts, "").shownBy(VolumeConf::values),
                    "A directory that outlives the instance; a program or image can have 8, and a job only shared ones.")
                    .in(VOLUMES, "mounts")
                    .byDefault("those that an image declares", role -> VolumeConf.withDeclared(role, List.of()))
                    .shownIf(role -> role.options().volumes().ownerRole().isEmpty()).byName(VolumeConf.OF_VOLUME,
                            "is no key of a volume; write --volume [ROLE.]NAME[=PATH][,size=SIZE], or web.volumes.data.size=20G"),
            key("volumes.NAME.path", unread("a directory"), "It lies in the package; in a sandbox it may begin with `~/` or `/`.")
                    .since(RoleFeature.VOLUMES).byDefault("the name; for an image the `VOLUME` of that name"),
            key("volumes.NAME.size", VolumeConf.SIZE_BYTES, "The limit for each instance; it cannot go below what is used.")
                    .since(RoleFeature.VOLUMES).byDefault("10 GiB"),
            key("volumes.NAME.shared", FLAG, "Whether all roles that say so mount the same directory, on one node.")
                    .since(RoleFeature.SHARED_VOLUMES).byDefault("`false`"),
            key("volumes.NAME.read-only", FLAG, "Whether this role may only read it.")
                    .since(RoleFeature.SHARED_VOLUMES).byDefault("`false`"),

            key("durable", choice(List.of(Durability.values()), "off", "on", "all"),
                    "Whether answers to writes, or all answers, wait until the role's volumes are stored.")
                    .addedTo(VOLUMES, "durability", RoleFeature.DURABLE_VOLUMES).only(KeyScope.WITH_VOLUMES,
                            KeyScope.WEB_ROLES.saying("is only for kind = web, because only the gateway can hold answers;"
                                    + " other roles can have failover = auto")),
            key("failover", choice(List.of(false, true), "manual", "auto"),
                    "With `auto` an instance whose node is lost goes on elsewhere, from its newest snapshot.")
                    .addedTo(VOLUMES, "automaticFailover", RoleFeature.DURABLE_VOLUMES).only(KeyScope.WITH_VOLUMES, NO_JOBS)
                    .byDefault("`auto` for a durable role, and else `manual`", role -> role.options().volumes().isDurable()),
            // The other keys at the top.
            top("name", "1 to 63 of a-z, 0-9 and inner hyphens", "The name of the deployment, unless a command gives one."),
            top("roles", "up to 100 blocks by name", "The roles, whose names have the form of `name`.").byDefault("must be set"),
            top(ServiceConf.BUILD, "one line for a shell", "The command that builds the folder.").since(RoleFeature.BUILDS),
            top(ImageLock.KEY, "", "").since(RoleFeature.IMAGES).with(DERIVED),
            top(MountedFiles.DIGESTS, "", "").since(RoleFeature.IMAGES).with(DERIVED),
            RoleKeyTable.<List<DatabaseRef>>top(DatabaseConf.KEY, "a list of up to 8 names", "The databases that all roles get.")
                    .addedTo(MORE_OPTIONS, "databases", RoleFeature.DATABASES).setBy(RoleKey.KEY_OPTION).shownIf(NEVER)
                    .since(RoleFeature.one(FormatLevel.REPORTS, "--database").atUpload(""),
                            databases -> databases.stream().anyMatch(DatabaseRef::isBound))
                    .since(RoleFeature.one(FormatLevel.DATABASE_OPTIONS, "a login in the name of a database").atUpload(""),
                            databases -> databases.stream().anyMatch(DatabaseRef::hasLogin)),

            // Workflows.
            derived("concurrency", role -> !role.is(RoleKind.WORKFLOW) ? 0
                    : role.has("concurrency") ? CONCURRENCY.reader().read(role, "concurrency") : 64)
                    .addedTo(MORE_OPTIONS, "maxSteps", RoleFeature.WEB_ROLES).with(TO_ROLE_HOST),
            key("hold-on-exception", FLAG, "Whether an exception from `run` holds the workflow until other code is deployed.")
                    .addedTo(MORE_OPTIONS, "holdsOnException", FormatLevel.REWIND).with(TO_ROLE_HOST)
                    .only(kinds("workflows", "is only for kind = workflow", RoleKind.WORKFLOW)),

            // Actors and entities.
            key("actor-system", choice(List.of(false, true), "shared", "own"),
                    "With `own` each run has a system with the package's Pekko libraries and its `application.conf`.")
                    .addedTo(MORE_OPTIONS, "ownActorSystem", FormatLevel.ACTORS).with(TO_ROLE_HOST)
                    .only(BEHAVIORS, new KeyScope("not with `isolation = node`",
                            role -> role.spec().isolation() != Isolation.NODE,
                            "is not for isolation = node, where the role runs in the node's own system; remove one of them")),
            key("changed-values", choice(List.of(false, true), "warn", "reject"),
                    "What happens to an event or a state that would come back changed after a recovery.")
                    .addedTo(MORE_OPTIONS, "rejectsChangedValues", FormatLevel.ACTORS).with(TO_ROLE_HOST).only(BEHAVIORS));

    private static final Map<String, RoleKey<?>> OF_ROLES = ROWS.stream().filter(key -> !key.isAtTop() && !key.has(DERIVED))
            .collect(Collectors.toUnmodifiableMap(RoleKey::name, key -> key));

    private RoleKeyTable() {}

    /** The keys that can stand directly in a role, if the block is empty, or else in that block of a role. Sorted. */
    public static SortedSet<String> namesIn(String block) {
        String prefix = block.isEmpty() ? "" : block + ".";
        return OF_ROLES.keySet().stream().filter(name -> name.startsWith(prefix) && name.indexOf('.', prefix.length()) < 0)
                .map(name -> name.substring(prefix.length())).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The values that code in a role host can read, by their paths in {@link RoleOptions}, such as {@code queue.name}. The host
     * does not make records of them, because the reflection would slow its start.
     */
    public static Config forRoleHost(RoleOptions options) {
        RoleSpec role = RoleKey.DEFAULTS.withOptions(options);
        return ConfigFactory.parseMap(ROWS.stream().filter(key -> key.has(TO_ROLE_HOST)).collect(Collectors.toMap(
                key -> key.field().orElseThrow().path().substring(OPTIONS.pathPrefix.length()),
                key -> key.valueOf(role) instanceof Enum<?> constant ? constant.name() : key.valueOf(role))));
    }

    /** The row of a role's key with exactly this name. */
    static Optional<RoleKey<?>> named(String name) {
        return Optional.ofNullable(OF_ROLES.get(name));
    }

    /** The same, and for a key of an entry such as {@code volumes.data.size} its row, or else that of the entries. */
    static Optional<RoleKey<?>> matching(String name) {
        return named(name).or(() -> named(name.replaceFirst("\\.[^.]+\\.", ".NAME.")))
                .or(() -> named(name.split("\\.", 2)[0]).filter(key -> key.entries().isPresent()));
    }

    private static <T> RoleKey<T> key(String name, KeyType<T> type, String sentence) {
        return new RoleKey<>(name, type, sentence);
    }

    private static <T> RoleKey<T> top(String name, String type, String sentence) {
        return key(name, KeyType.<T>unread(type), sentence).with(AT_TOP).setBy(PACKAGE_ONLY);
    }

    /** @param name in {@code diff}; empty if that does not show it */
    private static RoleKey<Object> derived(String name) {
        return key(name, unread(""), "").with(DERIVED);
    }

    private static RoleKey<Object> derived(String name, RoleKey.Fallback<Object> value) {
        return derived(name).byDefault("", value);
    }

    private static <T> RoleKey<T> ofQueue(String name, KeyType<T> type, String component, String sentence) {
        return key(name, type, sentence).in(QUEUE, component).with(TO_ROLE_HOST).shownIf(QUEUE::isUsedBy);
    }

    /** Only gateways read the policy. */
    private static <T> RoleKey<T> ofPolicy(String name, KeyType<T> type, String sentence) {
        return key(name, type, sentence).only(HTTP_ROLES).with(IN_PLACE);
    }

    private static <T> RoleKey<T> ofScale(String name, KeyType<T> type, String component, String sentence) {
        return key("scale." + name, type, sentence).in(SCALE, component).with(IN_PLACE);
    }

    private static <T> RoleKey<T> ofImage(String name, KeyType<T> type, String sentence) {
        return key(name, type, sentence).only(IMAGES).byDefault("the image's");
    }
}
