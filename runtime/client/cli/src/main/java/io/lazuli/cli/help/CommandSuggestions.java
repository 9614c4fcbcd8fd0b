package io.lazuli.cli.help;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Names the command for a word that people know from Heroku, Dokku, Docker, Fly or Kubernetes. Nothing is run in its place. */
public final class CommandSuggestions {

    /** The foreign commands, with commas, and Lazuli's. A colon also stands for a space, and a star for every subcommand. */
    public static final Map<String, String> COMMANDS = Map.ofEntries(
            Map.entry("list, ls, app, apps:list, apps:ls, deployments, services, get", "lazuli apps"),
            Map.entry("apps:info, apps:report, ps:report, show, describe, inspect, url, urls, domains:list", "lazuli info NAME"),
            Map.entry("apps:open, browse", "lazuli open NAME"),
            Map.entry("create, apps:create, launch, push, apply, publish, update, redeploy, compose:*", "lazuli deploy FOLDER"),
            Map.entry("rebuild, ps:rebuild", "lazuli deploy FOLDER --build"),
            Map.entry("delete, destroy, remove, undeploy, apps:destroy, apps:delete, apps:rm", "lazuli rm NAME"),
            Map.entry("env, envs, variables, vars, settings, config:show, config:get, config:list", "lazuli config NAME"),
            Map.entry("config:set, config:add, env:set, variables:set", "lazuli set NAME KEY=VALUE"),
            Map.entry("unset, config:unset, config:remove, env:unset", "lazuli set NAME --unset KEY"),
            Map.entry("secret:unset, secrets:unset", "lazuli secret rm NAME"),
            Map.entry("domains:*, domain:*, routes:*, route:*, ingress", "lazuli set NAME web.routes=HOST,..."),
            Map.entry("ps:scale, resize, autoscale", "lazuli scale NAME ROLE=N"),
            Map.entry("ps:restart, apps:restart, reload", "lazuli restart NAME"),
            Map.entry("ps:stop, kill, pause", "lazuli stop NAME"),
            Map.entry("ps:start", "lazuli start NAME"),
            Map.entry("pods, get:pods, instances, dynos, containers", "lazuli ps"),
            Map.entry("tail, log, logs:tail", "lazuli logs NAME -f"),
            Map.entry("releases:*, versions, rollout:*", "lazuli history NAME"),
            Map.entry("releases:rollback, rollout:undo, undo, revert", "lazuli rollback NAME"),
            Map.entry("maintenance:on", "lazuli maintenance NAME on"),
            Map.entry("maintenance:off", "lazuli maintenance NAME off"),
            Map.entry("ssh:*, shell, bash, enter, attach, ps:exec", "lazuli exec -i NAME -- sh"),
            Map.entry("port-forward, proxy, tunnel, ps:forward", "lazuli connect NAME/ROLE PORT"),
            Map.entry("cron:*, cronjob:*, crontab, schedule, scheduler", "lazuli help jobs"),
            Map.entry("jobs:run, jobs:start, job:run, cron:run", "lazuli run NAME/ROLE"),
            Map.entry("volume:create, volume:add, volumes:create", "lazuli deploy FOLDER --volume PATH"),
            Map.entry("db:*, pg:*, postgres:*, psql, sql, addons:*", "lazuli help database"),
            Map.entry("storage:*, mount, snapshot:*, snapshots:*", "lazuli help volume"),
            Map.entry("send, enqueue", "lazuli queue put QUEUE TEXT"),
            Map.entry("nodes, node:list, node:ls, get:nodes, machines, machine:list, cluster:*, health", "lazuli status"),
            Map.entry("node:add, node:join, machine:add", "lazuli node invite"),
            Map.entry("machine:*, node:start, node:stop", "lazuli help node"),
            Map.entry("auth:login, signin", "lazuli login"),
            Map.entry("dashboard, ui", "lazuli console"),
            Map.entry("version", "lazuli --version"),
            Map.entry("docs, manual, man", "lazuli help"));

    /** Words for subcommands that mean the same. */
    private static final List<List<String>> SYNONYMS = List.of(
            List.of("list", "ls"), List.of("rm", "remove", "delete", "destroy", "unset", "revoke", "drop"),
            List.of("create", "add", "new", "set"), List.of("show", "info", "describe", "inspect", "status", "snapshots"),
            List.of("put", "send", "push", "upload"), List.of("get", "receive", "download"), List.of("logs", "log"),
            List.of("shell", "psql", "connect"), List.of("restore", "rollback"));
    /** These may mean only a part, so they lead to no synonym: {@code database unset} is not {@code database delete}. */
    private static final Set<String> WITHOUT_SYNONYMS = Set.of("set", "unset", "revoke");

    private CommandSuggestions() {}

    /** Returns the message for arguments that are another tool's command, or nothing. */
    public static Optional<String> of(UnmatchedArgumentException mistake) {
        CommandLine command = mistake.getCommandLine();
        ParseResult parsed = command.getParseResult();
        List<String> path = List.of(command.getCommandSpec().qualifiedName().split(" ", -1));
        // In 'config set A=1' the word 'set' has been taken for the name of a deployment.
        Stream<String> taken = parsed == null ? Stream.empty()
                : parsed.matchedPositionalsSet().stream().flatMap(parameter -> parameter.originalStringValues().stream());
        List<String> words = Stream.of(path.stream().skip(1), taken, mistake.getUnmatched().stream()).flatMap(part -> part)
                .takeWhile(word -> !word.startsWith("-"))
                .flatMap(word -> Stream.of(word.toLowerCase(Locale.ROOT).split(":", -1))).toList();
        if (words.size() < path.size() || (path.size() > 1 && mistake.isUnknownOption())) {
            return Optional.empty();
        }
        String first = words.getFirst();
        String second = words.size() > 1 ? words.get(1) : "";
        CommandLine root = command.getCommandSpec().root().commandLine();
        Optional<String> ofTwoWords = path.size() > 2 ? synonym(command, words.get(path.size() - 1))
                : find(first + ":" + second).or(() -> Stream.of(first, first.replaceFirst("s$", ""))
                        .map(root.getSubcommands()::get).filter(parent -> parent != null)
                        .flatMap(parent -> synonym(parent, second).stream()).findFirst());
        return ofTwoWords.or(() -> path.size() > 1 ? Optional.empty() : find(first).or(() -> find(first + ":*")))
                .map(suggestion -> "there is no such command; use '" + suggestion + "'");
    }

    private static Optional<String> find(String foreign) {
        return COMMANDS.entrySet().stream().filter(entry -> List.of(entry.getKey().split(", ", -1)).contains(foreign))
                .map(Map.Entry::getValue).findFirst();
    }

    /** The subcommand that has this name, or one that means the same. */
    private static Optional<String> synonym(CommandLine parent, String word) {
        Stream<String> synonyms = WITHOUT_SYNONYMS.contains(word) ? Stream.empty()
                : SYNONYMS.stream().filter(same -> same.contains(word)).flatMap(List::stream);
        return Stream.concat(Stream.of(word), synonyms).filter(parent.getSubcommands()::containsKey).findFirst()
                .map(name -> parent.getCommandSpec().qualifiedName() + " " + name);
    }
}
