package io.lazuli.spec.conf;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.config.Quantity;
import io.lazuli.spec.role.Components;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the manual's page of {@code service.conf}: a section for each group, and a row for each key of the table. */
final class ServiceConfPage {

    static final String WRITE = "mvn -pl runtime/compute/spec -am test -Dtest=ServiceConfPageTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dlazuli.golden=write";
    static final String EXAMPLE = """
            databases = [shop]
            before-update = [migrate]
            roles {
              web {
                kind = web, command = [python3, app.py], instances = 2, health = /up
                settings { GREETING = Hello }
                resources { memory = 512 MiB, cpu = 0.5 }
              }
              mail { kind = queue, class = shop.Mailer, scale { min = 0, max = 5 } }
              migrate { kind = job, command = [python3, migrate.py], timeout = 10 min }
            }
            """;
    private static final String HEAD = """
            # Keys of service.conf

            <!-- Made from RoleKeyTable and ServiceConfPage. Change those, then run: %s -->

            A `service.conf` describes the roles of a deployment. It is `META-INF/lazuli/service.conf` in a package, and may
            lie at the top of a [folder](../applications/deploy-a-folder.md).

            ```hocon
            %s```

            The file is HOCON without includes and environment variables. An unknown key is refused.

            | Value | Written as |
            |---|---|
            | duration | `500ms`, `30 s`, `10 min`, `1h30m`, `7 days`; a number without a unit counts milliseconds |
            | size | `64K`, `512 MiB`, `10G`; `G` and `GiB` count in 1,024, and `GB` in 1,000 |
            | list | `[a, b]` |
            | text | `/up` or `"nginx:1.27"`; in quotation marks if it has signs such as `:`, `=`, `*`, `@`, `$`, `#` or a comma |
            | block | `scale { max = 5 }`, which is the same as `scale.max = 5` |

            [Numbers, sizes and times](configuration.md#numbers-sizes-and-times) has more forms. `NAME` in a key is your choice.

            ## How to read the tables

            Notes in italics mark the exceptions to these rules. A note above a table holds for all its keys.

            | Rule | Note for an exception |
            |---|---|
            | Every role takes the key. | *Only for …* or *Not for …* |
            | `--key ROLE.KEY=VALUE` [sets it by hand](../applications/role-keys.md). | *Package only*, or another option |
            | A change restarts the role's instances, in an [update](../applications/update-a-deployment.md). | *No restart* |
            | Every cloud takes the key. | *Level N*, the [format level](../operate/upgrading.md#format-levels) that it needs |

            *No restart* holds while the package stays the same, as for a change by hand. A changed `service.conf` is a new
            package. That restarts all roles, except for images whose content, keys, settings and mounted files are the same.
            Web roles need level %d, and `--key` needs level %d.

            ## Kinds

            | `kind` | What it is | Its code |
            |---|---|---|
            | `web` | [It answers HTTP](../applications/web-roles.md). | `WebRole`, `HttpHandler`, program, image, WAR or site |
            | `worker` | [It runs a loop](../applications/write-a-role.md). | `WorkerRole`, program or image |
            | `job` | [It runs and ends](../applications/jobs.md). | `WorkerRole`, program or image |
            | `actor` | [It gives a Pekko `Behavior`](../applications/actors.md). | `ActorRole` |
            | `queue` | [It has one method for each message](../applications/queue-roles.md). | `QueueRole` |
            | `entity` | [It has one actor for each key](../applications/entities.md). | `EntityRole` |
            | `workflow` | [It survives crashes and long waits](../applications/workflow-roles.md). | `WorkflowRole` |
            """.formatted(WRITE, EXAMPLE, FormatLevel.WEB_ROLES, FormatLevel.APPLICATIONS);

    /** It takes the keys that it names, in that order, and then those of its sections that no group names. */
    private record Group(String title, List<String> names, Set<StoredSection> sections, String introduction) {

        Group(String title, String names, String introduction, StoredSection... sections) {
            this(title, List.of(names.split(" ")), Set.of(sections), introduction.replace("](", "](../"));
        }
    }

    private static final Group TOP = new Group("At the top", "name roles databases before-update build",
            "These keys stand at the top of the file, and all others in a role. See [databases](databases/database-roles.md),\n"
                    + "[migrations](applications/jobs.md#migrations) and [builds](applications/builds.md).");
    /** It also takes the keys that fit no other group. */
    private static final Group INSTANCES = new Group("Instances",
            "instances memory resources start-timeout stop-timeout heartbeat depends-on starts-after update max-unavailable",
            "See [resources](applications/resources.md), [hung instances](applications/write-a-role.md#hung-instances),\n"
                    + "the [start order](applications/role-keys.md#keys-of-the-start-order) and"
                    + " [updates](applications/update-a-deployment.md#steps).");
    private static final List<Group> GROUPS = List.of(
            TOP,
            new Group("Code and settings", "kind class command isolation settings required-settings identity",
                    "See [programs](applications/run-a-program.md), [isolation](applications/write-a-role.md#isolation),\n"
                            + "[secrets](applications/secrets.md) and [managed identities](access/managed-identity.md)."),
            INSTANCES,
            new Group("Scale rules", "scale",
                    "See [Scale by the work](applications/scaling.md). The targets of a rule are its metrics and its timetable."),
            new Group("Web roles", "routes health health-timeout health-interval health-statuses protocol health-service",
                    "See [addresses](applications/gateway.md#addresses), [health checks](applications/web-roles.md#health),\n"
                            + "[HTTP/2](applications/http2.md), [gRPC](applications/grpc.md) and"
                            + " [affinity](applications/gateway.md#affinity).", StoredSection.WEB),
            new Group("Several HTTP ports", "endpoints", "See [endpoints](applications/gateway.md#several-http-ports)."),
            new Group("WARs and static sites", "war sessions site fallback", "A [WAR](applications/run-a-war.md) or a"
                    + " [site](applications/static-site.md) takes the place of `class` and `command`."),
            new Group("Rules of the gateway", "", "See [Redirects, limits and pages](applications/gateway-rules.md). Timeouts and"
                    + " bodies also have a\n[maximum](applications/gateway-rules.md#limits) on nodes.", StoredSection.GATEWAY),
            new Group("Sign-in", "", "See [sign-in](access/web-sign-in.md), and the"
                    + " [form of its lists](applications/role-keys.md#keys-of-a-sign-in).", StoredSection.IDENTITY),
            new Group("Ports", "ports publish", "[Private and public ports](applications/role-ports.md) need an image, or a"
                    + " project with its own network.", StoredSection.NETWORK),
            new Group("Volumes", "volumes volumes-of durable failover", "See [volumes](applications/volumes.md), and the"
                    + " [rules for their keys](applications/role-keys.md#keys-of-volumes).", StoredSection.VOLUMES),
            new Group("Images", "image port entrypoint", "See [images](applications/images.md), and the"
                    + " [rules for their keys](applications/role-keys.md#keys-of-images).",
                    StoredSection.IMAGE, StoredSection.PROCESS, StoredSection.HEALTH),
            new Group("Jobs", "", "See [jobs](applications/jobs.md).", StoredSection.JOB),
            new Group("Queues", "queue blobs", "See [queue roles](applications/queue-roles.md) and"
                    + " [blob triggers](applications/blob-triggers.md).", StoredSection.QUEUE),
            new Group("Entities", "http", "See [entities](applications/entities.md).", StoredSection.ENTITY),
            new Group("Actors and entities", "actor-system changed-values",
                    "See [actor roles](applications/actors.md) and [persistence](applications/persistence.md)."),
            new Group("Workflows", "hold-on-exception",
                    "[Workflow roles](applications/workflow-roles.md) also take `concurrency`."));

    private ServiceConfPage() {}

    static String markdown() {
        return HEAD + GROUPS.stream().map(ServiceConfPage::section).collect(Collectors.joining());
    }

    private static String section(Group group) {
        List<RoleKey<?>> keys = RoleKeyTable.ROWS.stream()
                .filter(key -> !key.has(RoleKey.Trait.DERIVED) && groupOf(key).equals(group))
                .sorted(Comparator.comparingInt(key -> position(group, key))).toList();
        List<String> common = notes(keys.getFirst()).stream()
                .filter(note -> keys.stream().allMatch(key -> notes(key).contains(note))).toList();
        StringBuilder section = new StringBuilder("\n## %s\n\n%s\n".formatted(group.title(), group.introduction()));
        section.append(common.isEmpty() ? "" : "\n" + italics(common).strip() + "\n");
        section.append("\n| Key | Value | Default | Meaning |\n|---|---|---|---|\n");
        for (RoleKey<?> key : keys) {
            section.append("| `%s%s` | %s | %s | %s%s |\n".formatted(key.name(), key.entries().isPresent() ? ".NAME" : "",
                    value(key.type()), defaultOf(key), key.sentence(),
                    italics(notes(key).stream().filter(note -> !common.contains(note)).toList())));
        }
        return section.toString();
    }

    private static Group groupOf(RoleKey<?> key) {
        RoleKey<?> outer = outer(key);
        return key.isAtTop() ? TOP : GROUPS.stream().filter(group -> group.names().contains(outer.name())).findFirst()
                .or(() -> outer.field().map(RoleKey.Field::section)
                        .flatMap(section -> GROUPS.stream().filter(group -> group.sections().contains(section)).findFirst()))
                .orElse(INSTANCES);
    }

    private static int position(Group group, RoleKey<?> key) {
        int position = group.names().indexOf(outer(key).name());
        return position < 0 ? group.names().size() : position;
    }

    /** The block that has the key, or else the key itself. */
    private static RoleKey<?> outer(RoleKey<?> key) {
        return key.isAtTop() ? key : RoleKeyTable.named(key.name().split("\\.", 2)[0]).orElseThrow();
    }

    private static String italics(List<String> notes) {
        return notes.isEmpty() ? "" : notes.stream().map(note -> Character.toUpperCase(note.charAt(0)) + note.substring(1) + ".")
                .collect(Collectors.joining(" ", " *", "*"));
    }

    private static List<String> notes(RoleKey<?> key) {
        List<String> notes = new ArrayList<>();
        Stream.concat(outer(key).scopes().stream(), key.scopes().stream()).map(KeyScope::roles).distinct()
                .map(roles -> roles.matches("(not|only) .*") ? roles : "only " + roles)
                .forEach(note -> notes.add(note.replaceFirst("^(not|only) (?!with |`)", "$1 for ")));
        if (!key.option().equals(RoleKey.KEY_OPTION)) {
            notes.add(key.option().isEmpty() ? "package only" : "by hand with `" + key.option() + "`");
        }
        // What only the package can set changes only with the package.
        if (key.has(RoleKey.Trait.IN_PLACE) && !key.option().isEmpty()) {
            notes.add("no restart");
        }
        if (key.feature().level() > FormatLevel.FIRST) {
            notes.add("level " + key.feature().level());
        }
        key.valueFeatures().forEach(feature -> notes.add("level " + feature.level() + " for " + valuesThatNeed(feature, key)));
        return notes;
    }

    /** The constants of an enum that need it, or else the subject of its refusal. */
    private static String valuesThatNeed(RoleFeature feature, RoleKey<?> key) {
        RoleKey.Field field = key.field().orElseThrow();
        if (!(field.defaultValue() instanceof Enum<?> usual)) {
            return feature.atDeploy().replaceFirst(", which need.*", "").replaceAll("--[a-z-]+", "`$0`");
        }
        return Stream.<Enum<?>>of(usual.getDeclaringClass().getEnumConstants())
                .filter(value -> key.featuresOfValue(Components.with(RoleKey.DEFAULTS, field.path(), value))
                        .anyMatch(feature::equals))
                .map(value -> "`" + value.name().toLowerCase(Locale.ROOT) + "`").collect(Collectors.joining(" and "));
    }

    private static String value(KeyType<?> type) {
        return type.limits().map(own -> amount(own.quantity(), own.min()) + " to " + amount(own.quantity(), own.max()))
                .orElse(type.description());
    }

    private static <T> String defaultOf(RoleKey<T> key) {
        if (!key.defaultText().isEmpty() || key.field().isEmpty() || key.isAtTop()) {
            return key.defaultText().isEmpty() ? "none" : key.defaultText();
        }
        T value = key.valueOf(RoleKey.DEFAULTS);
        Map<String, String> shown = key.type().shown().apply(key.name(), value);
        if (key.type().limits().isEmpty()) {
            return shown.isEmpty() ? "none" : "`" + shown.get(key.name()) + "`";
        }
        KeyType.Limits limits = key.type().limits().orElseThrow();
        long amount = ((Number) value).longValue() * (shown.get(key.name()).endsWith(" MiB") ? KeyType.MIB : 1);
        return amount < limits.min() ? "none" : amount(limits.quantity(), amount);
    }

    /** In the largest unit that needs no fraction. */
    static String amount(Quantity quantity, long amount) {
        Map<Long, String> units = switch (quantity) {
            case COUNT -> Map.of();
            case DURATION -> Map.of(1L, "ms", 1_000L, "s", 60_000L, "min", 3_600_000L, "h", 86_400_000L, "day");
            case SIZE -> Map.of(1L, "byte", 1L << 10, "KiB", 1L << 20, "MiB", 1L << 30, "GiB", 1L << 40, "TiB", 1L << 50, "PiB");
        };
        return units.keySet().stream().filter(unit -> amount > 0 && amount % unit == 0).max(Long::compare)
                .map(unit -> String.format(Locale.ROOT, "%,d %s", amount / unit, units.get(unit))
                        + (amount > unit && units.get(unit).matches("day|byte") ? "s" : ""))
                .orElse(String.format(Locale.ROOT, "%,d", amount));
    }
}
