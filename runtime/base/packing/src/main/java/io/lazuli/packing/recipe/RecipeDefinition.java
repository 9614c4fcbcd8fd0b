package io.lazuli.packing.recipe;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.RoleFinder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A recipe that is only data and a script. The module's {@code DESIGN.md} explains the keys of {@code NAME.conf}. */
record RecipeDefinition(String name, Config conf) {

    static final List<RecipeDefinition> ALL = ScriptText.config("recipes").getStringList("recipes").stream()
            .map(name -> new RecipeDefinition(name, ScriptText.config(name))).toList();

    /** When a toolchain must have a version. In all other cases the version is only preferred. */
    private enum Binding { ALWAYS, WITHOUT_COMMAND, NEVER }

    /** The file that makes a source one of this recipe. */
    Optional<String> manifest(SourceFiles source) {
        return conf.getStringList("files").stream().filter(source::hasAny).findFirst();
    }

    /** A file that does so only if nothing else says how the source is built or started. */
    Optional<String> loneFile(SourceFiles source) {
        return strings(conf, "lone-files").stream().filter(source::hasAny).findFirst();
    }

    /** The word of its package mirror, unless it shares that of another recipe. */
    Stream<String> mirror() {
        return conf.hasPath("mirror") ? Stream.of(conf.getString("mirror")) : Stream.empty();
    }

    /** Whether the framework needs the libraries of a {@code package.json} that has no build script. */
    boolean usesNode(SourceFiles source) throws IOException, PackingException {
        return framework(source).filter(found -> found.hasPath("uses-node") && found.getBoolean("uses-node")).isPresent();
    }

    /** @param hasCommand whether a build command does all the work. The recipe then only chooses toolchain, caches and mirrors */
    Recipe recipeFor(SourceFiles source, boolean hasCommand) throws IOException, PackingException {
        Language language = Language.named(conf.getString("language")).orElseThrow();
        List<ToolchainNeed> needs = new ArrayList<>();
        List<ToolchainNeed> preferred = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        if (language == Language.JAVA) {
            needs.add(MavenRecipe.need(source));
        }
        for (ConfigValue alternatives : conf.getList("versions")) {
            Optional<Match> match = firstMatch(source, ((ConfigList) alternatives).stream()
                    .map(rule -> ((ConfigObject) rule).toConfig()).toList());
            if (match.isPresent()) {
                Binding binding = match.get().rule().getEnum(Binding.class, "required");
                boolean required = binding == Binding.ALWAYS || (binding == Binding.WITHOUT_COMMAND && !hasCommand);
                try {
                    (required ? needs : preferred).add(match.get().need(language));
                } catch (PackingException unreadable) {
                    warnings.add(unreadable.getMessage());
                }
            }
        }
        needs.removeIf(need -> need.wanted().isEmpty());
        if (needs.isEmpty()) {
            needs.add(ToolchainNeed.any(language));
        }
        for (Config rule : rules(conf, "warnings")) {
            firstMatch(source, List.of(rule)).ifPresent(found -> warnings.add(found.file() + " " + rule.getString("text")));
        }
        Optional<Match> match = hasCommand ? Optional.empty() : firstMatch(source, rules(conf, "frameworks"));
        Optional<Config> framework = match.map(Match::rule);
        return new Recipe(name, framework.filter(found -> found.hasPath("title")).orElse(conf).getString("title"), needs,
                arguments(match),
                framework.map(found -> found.getEnum(Recipe.Start.class, "result")).orElse(Recipe.Start.UNKNOWN), "",
                preferred, warnings, framework.isPresent() ? secrets(source, framework.get()) : List.of());
    }

    private Map<String, String> arguments(Optional<Match> framework) throws IOException {
        Map<String, String> arguments = new HashMap<>();
        arguments.put(name + "_framework", framework.map(found -> found.rule().getString("name")).orElse(""));
        arguments.put(name + "_file", framework.map(Match::file).orElse(""));
        for (String key : conf.hasPath("texts") ? conf.getObject("texts").keySet() : List.<String>of()) {
            arguments.put(name + "_" + key, ScriptText.resource(conf.getConfig("texts").getString(key)));
        }
        return arguments;
    }

    private Optional<Config> framework(SourceFiles source) throws IOException, PackingException {
        return firstMatch(source, rules(conf, "frameworks")).map(Match::rule);
    }

    private static List<GeneratedSecret> secrets(SourceFiles source, Config framework) throws IOException, PackingException {
        List<GeneratedSecret> secrets = new ArrayList<>();
        String serviceConf = source.text(RoleFinder.serviceConfIn(source.tree()));
        for (Config secret : rules(framework, "secrets")) {
            GeneratedSecret key = GeneratedSecret.of(secret);
            if (firstMatch(source, rules(secret, "unless")).isEmpty() && !serviceConf.contains(key.variable())
                    && key.unlessSet().stream().noneMatch(serviceConf::contains)) {
                secrets.add(key);
            }
        }
        return secrets;
    }

    /** @param text the first group of the rule's pattern; empty if it has no pattern */
    private record Match(Config rule, String file, String text) {

        ToolchainNeed need(Language language) throws PackingException {
            String range = text;
            for (Config rewrite : rules(rule, "rewrite")) {
                range = Pattern.compile(rewrite.getString("from")).matcher(range).replaceAll(rewrite.getString("to"));
            }
            range = (rule.hasPath("range") ? rule.getString("range") : "{}").replace("{}", range);
            return ToolchainNeed.of(language, range, rule.hasPath("rewrite") ? text : range, file);
        }
    }

    /** A rule matches the first of its files that exists and has its pattern. One without files always matches. */
    private static Optional<Match> firstMatch(SourceFiles source, List<? extends Config> rules)
            throws IOException, PackingException {
        for (Config rule : rules) {
            if (!rule.hasPath("files")) {
                return Optional.of(new Match(rule, "", ""));
            }
            for (String file : rule.getStringList("files")) {
                Optional<String> text = !source.hasAny(file) ? Optional.empty()
                        : rule.hasPath("pattern") ? source.find(file, "(?m)" + rule.getString("pattern")) : Optional.of("");
                if (text.isPresent()) {
                    return Optional.of(new Match(rule, file, text.get()));
                }
            }
        }
        return Optional.empty();
    }

    private static List<? extends Config> rules(Config parent, String key) {
        return parent.hasPath(key) ? parent.getConfigList(key) : List.of();
    }

    private static List<String> strings(Config parent, String key) {
        return parent.hasPath(key) ? parent.getStringList(key) : List.of();
    }
}
