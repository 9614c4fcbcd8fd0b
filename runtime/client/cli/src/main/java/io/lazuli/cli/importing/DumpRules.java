package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides what becomes of each statement of a dump in a database whose user is no superuser. It does no I/O. */
final class DumpRules {

    private static final String DENIED = "42501";
    private static final String NO_OBJECT = "42704";
    private static final String NO_FUNCTION = "42883";
    private static final String UNSUPPORTED = "0A000";
    /** Also a table, schema or column is missing. */
    private static final Set<String> MISSING = Set.of(NO_OBJECT, NO_FUNCTION, "42P01", "3F000", "42703");
    /** Also a right is unknown to this version, or the object is of an extension that was left out. */
    private static final Set<String> NOT_APPLICABLE = Set.of(DENIED, NO_OBJECT, NO_FUNCTION, "42P01", "0LP01", "42601");
    private static final Set<String> NO_SETTING = Set.of(DENIED, NO_OBJECT, UNSUPPORTED);
    /** Version 15 has the second for a missing control file. */
    private static final Set<String> NO_EXTENSION = Set.of(DENIED, "58P01", UNSUPPORTED);

    private static final String OWNERS = "Owners, because all belongs to the owner of this database";
    private static final String GRANTS = "Grants that do not apply here";
    private static final String SETTINGS = "Settings that this server lacks or does not allow";
    private static final String TABLESPACES = "Tablespaces";
    private static final String OF_DATABASE = "Properties of the dumped database";
    private static final String FOR_SUPERUSERS = "What only a superuser can make";
    private static final String EXTENSIONS =
            "Extensions that are not installed, or that the cloud's owner must allow with 'lazuli database extension add NAME'";
    private static final String WEAK_COMMITS = "synchronous_commit, because a failover could then lose acknowledged commits";
    private static final Step SILENT = new Step.Omit("");

    /** Backticks and a second command cannot be part of them. */
    private static final Pattern HARMLESS = Pattern.compile("\\\\((un)?restrict|encoding) +\\w+");
    private static final Pattern CONNECT = Pattern.compile("\\\\c(?:onnect)? +([^`\\\\]+)");
    private static final Pattern SETTING =
            Pattern.compile("(ALTER (SYSTEM|(DATABASE|ROLE|USER) \\S+( IN DATABASE \\S+)?) )?SET (SESSION |LOCAL )?");
    private static final String DURABLE = "on|true|yes|1|remote_apply|default";
    private static final Pattern WEAK_SET_CONFIG = Pattern.compile("(?i)select\\s+(pg_catalog\\.)?set_config\\s*"
            + "\\(\\s*'synchronous_commit'\\s*,\\s*'(?!(" + DURABLE + ")')[^()]*\\)\\s*");

    private record Rule(Pattern shape, Function<DumpStatement, Step> step) {}

    private final String database;
    private final String locale;
    private final DumpRoles roles;
    private String connected = "";
    private boolean hasCreated;

    /** The first whose pattern fits the beginning of a statement's shape decides. */
    private final List<Rule> rules = List.of(
            rule("INSERT ", sql -> new Step.Insert()),
            rule("\\\\", this::psql),
            rule("COPY .* FROM STDIN\\b", sql -> new Step.Copy()),
            rule("COPY ", sql -> refuse(sql, "COPY can take only data that follow it in the dump")),
            rule("BEGIN\\b|START TRANSACTION", sql -> new Step.Bracket(true)),
            rule("(COMMIT|END)\\b", sql -> new Step.Bracket(false)),
            rule("(ROLLBACK|ABORT)\\b(?!.* TO )", sql -> refuse(sql, "it would undo the import")),
            rule("(RE)?SET (SESSION |LOCAL )?(SESSION AUTHORIZATION|ROLE)\\b", this::owner),
            // The driver speaks UTF-8. A materialized view is filled with the rows that its owner sees.
            rule("SET (CLIENT_ENCODING|ROW_SECURITY) ", sql -> SILENT),
            rule("SET DEFAULT_TABLESPACE ", sql -> sql.text().endsWith("''") ? SILENT : new Step.Omit(TABLESPACES)),
            rule("SET ", sql -> new Step.Try(sql.text(), NO_SETTING, SETTINGS)),
            rule("CREATE DATABASE ", this::createDatabase),
            rule("DROP DATABASE ", sql -> new Step.Omit(OF_DATABASE)),
            rule("ALTER DATABASE \\S+ OWNER ", this::owner),
            rule("ALTER DATABASE \\S+ SET \\S", this::databaseSetting),
            rule("ALTER DATABASE |(COMMENT|GRANT|REVOKE|SECURITY LABEL)\\b.* ON DATABASE |UPDATE PG_CATALOG \\. PG_DATABASE ",
                    sql -> new Step.Omit(OF_DATABASE)),
            rule("(CREATE|ALTER|DROP) (ROLE|GROUP|USER(?! MAPPING)) ", sql -> new Step.Omit("Roles")),
            rule("(CREATE|ALTER|DROP) TABLESPACE ", sql -> new Step.Omit(TABLESPACES)),
            rule("ALTER (?!.*[^.] RENAME ).*[^,] OWNER TO \\S+$", this::owner),
            rule("(GRANT|REVOKE|ALTER DEFAULT PRIVILEGES) ", this::grant),
            rule("CREATE POLICY .* TO ", this::policy),
            rule("(COMMENT|SECURITY LABEL) .*\\b(EXTENSION|POLICY|EVENT TRIGGER|PUBLICATION|SUBSCRIPTION|SCHEMA|LANGUAGE) ",
                    sql -> new Step.Try(sql.text(), NOT_APPLICABLE, "Comments on what is missing or not yours")),
            rule("SECURITY LABEL |(CREATE|ALTER|DROP) (SUBSCRIPTION|EVENT TRIGGER) ", sql -> new Step.Omit(FOR_SUPERUSERS)),
            rule("(CREATE|ALTER) PUBLICATION ", sql -> new Step.Try(sql.text(), Set.of(DENIED, NO_OBJECT), FOR_SUPERUSERS)),
            rule("CREATE EXTENSION ", sql -> new Step.Try(sql.text(), NO_EXTENSION, EXTENSIONS)),
            rule("CREATE SCHEMA ", sql -> sql.name(2).equals("public")
                    ? new Step.Try(sql.text(), Set.of("42P06"), "") : new Step.Run(sql.text())),
            rule("(?!.*,)DROP EXTENSION ", sql -> new Step.Try(sql.text(), Set.of(DENIED, NO_OBJECT), "")),
            // A dump that was made with --clean drops what a new database does not have, one thing in each statement.
            rule("(?!.*,)(DROP |ALTER (FOREIGN )?TABLE .* DROP (CONSTRAINT \\S+|DEFAULT)$|SELECT PG_CATALOG \\. LO_UNLINK )",
                    sql -> new Step.Try(sql.text(), MISSING, "")),
            // Only a superuser can switch off the triggers of foreign keys.
            rule("ALTER TABLE .* (DIS|EN)ABLE TRIGGER ALL$",
                    sql -> new Step.Run(sql.replacing(sql.words().size() - 1, sql.words().size() - 1, "USER"))),
            // The import analyzes the tables anew.
            rule("SELECT \\* FROM PG_CATALOG \\. PG_RESTORE_\\w+_STATS ", sql -> SILENT));

    /** The name and the locale are those of the database that is filled. */
    DumpRules(String database, String locale, DumpRoles roles) {
        this.database = database;
        this.locale = locale;
        this.roles = roles;
    }

    private static Rule rule(String shape, Function<DumpStatement, Step> step) {
        return new Rule(Pattern.compile(shape), step);
    }

    /** @throws CliException if the statement must end the import */
    Step of(DumpStatement statement) {
        String shape = statement.shape();
        if (weakensCommits(statement, shape)) {
            return new Step.Omit(WEAK_COMMITS);
        }
        Step step = rules.stream().filter(rule -> rule.shape().matcher(shape).lookingAt()).findFirst()
                .map(rule -> rule.step().apply(statement)).orElseGet(() -> new Step.Run(statement.text()));
        hasCreated |= step instanceof Step.Run && shape.startsWith("CREATE ");
        return step;
    }

    private Step psql(DumpStatement command) {
        Matcher connect = CONNECT.matcher(command.text());
        if (connect.matches()) {
            if (!connect.group(1).equals(connected) && (hasCreated || !connected.isEmpty())) {
                return refuse(command, "the dump has several databases; dump each by itself with pg_dump");
            }
            connected = connect.group(1);
            return SILENT;
        }
        return HARMLESS.matcher(command.text()).matches() ? SILENT : refuse(command, "import runs no commands for psql");
    }

    private Step createDatabase(DumpStatement sql) {
        return DumpLocale.differing(sql, locale).<Step>map(dumped -> new Step.Omit("The locale " + dumped + ". This database has "
                + locale + ", so text may sort and match otherwise; 'lazuli database create' takes --locale")).orElse(SILENT);
    }

    private Step databaseSetting(DumpStatement sql) {
        return sql.name(4).matches("role|session_authorization|.*tablespaces?") ? new Step.Omit(OF_DATABASE)
                : new Step.Try(
                        sql.replacing(2, 2, SqlIdentifiers.quoted(database)), Set.of(DENIED, NO_OBJECT, "22023"), SETTINGS);
    }

    private Step owner(DumpStatement sql) {
        roles.addOwner(sql);
        return new Step.Omit(OWNERS);
    }

    private Step grant(DumpStatement sql) {
        return roles.grant(sql).<Step>map(text -> new Step.Try(text, NOT_APPLICABLE, GRANTS)).orElse(new Step.Omit(GRANTS));
    }

    private Step policy(DumpStatement sql) {
        return roles.policy(sql).<Step>map(Step.Run::new).orElse(new Step.Omit("Policies for roles that do not exist here"));
    }

    /** Whether it gives synchronous_commit a value with which a commit may end before a standby has it on its disk. */
    private static boolean weakensCommits(DumpStatement sql, String shape) {
        Matcher setting = SETTING.matcher(shape);
        if (!setting.lookingAt()) {
            return shape.startsWith("SELECT ") && WEAK_SET_CONFIG.matcher(sql.text()).matches();
        }
        int name = setting.group().split(" ").length;
        return name + 2 < sql.words().size() && sql.name(name).equalsIgnoreCase("synchronous_commit")
                && !sql.name(name + 2).matches("(?i)" + DURABLE);
    }

    private static Step refuse(DumpStatement statement, String why) {
        throw new CliException("line " + statement.line() + " (" + statement.shown() + "): " + why);
    }
}
