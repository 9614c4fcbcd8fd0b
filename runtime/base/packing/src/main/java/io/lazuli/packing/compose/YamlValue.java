package io.lazuli.packing.compose;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * A value of a compose file. Aliases and variables are followed only when it is read, so unused parts cost nothing.
 *
 * @param key under which it stands; an item has that of its list
 */
record YamlValue(String key, SourceLine line, Node node, ComposeFolder folder) {

    private static final int MAX_ALIASES = 1_000;
    private static final int MAX_VALUES = 100_000;
    /** Of lists and mappings, and of merges. */
    private static final int MAX_DEPTH = 100;
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    static YamlValue parse(Path file, ComposeFolder folder) {
        SourceLine first = new SourceLine(file.toString(), 1);
        String text = folder.readText(first);
        try {
            LoadSettings settings = LoadSettings.builder().setMaxAliasesForCollections(MAX_ALIASES).build();
            checkSize(new Parse(settings).parseString(text), first);
            Node top = new Compose(settings).composeString(text).filter(MappingNode.class::isInstance)
                    .orElseThrow(() -> first.refusal("this is no compose file; one begins with 'services:'"));
            return new YamlValue("", first, top, folder);
        } catch (MarkedYamlEngineException e) {
            // The whole message would quote the line, which may have a password.
            throw lineOf(first.file(), e.getProblemMark()).refusal("this is not valid YAML: " + e.getProblem());
        } catch (YamlEngineException e) {
            throw first.refusal("this is not valid YAML: " + e.getMessage());
        }
    }

    /** The library recurses for each level, and keeps some hundred bytes for each value. */
    private static void checkSize(Iterable<Event> events, SourceLine first) {
        int depth = 0;
        int values = 0;
        for (Event event : events) {
            depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
            if (depth > MAX_DEPTH) {
                throw first.refusal("its lists and mappings are nested too deeply; " + MAX_DEPTH + " levels are possible");
            }
            if (event instanceof NodeEvent && ++values > MAX_VALUES) {
                throw first.refusal("it has more than " + MAX_VALUES + " keys and values; make several deployments of it");
            }
        }
    }

    private static SourceLine lineOf(String file, Optional<Mark> mark) {
        return new SourceLine(file, mark.map(Mark::getLine).orElse(0) + 1);
    }

    boolean isNull() {
        return node.getTag().getValue().equals("!reset")
                || (node instanceof ScalarNode scalar && scalar.isPlain() && NULLS.contains(scalar.getValue()));
    }

    boolean isMapping() {
        return node instanceof MappingNode;
    }

    boolean isList() {
        return node instanceof SequenceNode;
    }

    /** All entries of a mapping, with those that {@code <<} merges into it. */
    Collection<YamlValue> entries() {
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        if (!isNull()) {
            collect(entries, Collections.newSetFromMap(new IdentityHashMap<>()), 0);
        }
        return entries.values();
    }

    private void collect(Map<String, YamlValue> entries, Set<Node> visited, int depth) {
        if (!(node instanceof MappingNode mapping)) {
            throw refusal("must be a mapping, with lines of the form KEY: VALUE");
        }
        if (depth > MAX_DEPTH) {
            throw refusal("merges mappings more than " + MAX_DEPTH + " levels deep");
        }
        if (!visited.add(node)) {
            return;
        }
        List<YamlValue> merged = new ArrayList<>();
        Set<String> own = new HashSet<>();
        for (NodeTuple tuple : mapping.getValue()) {
            YamlValue name = item(tuple.getKeyNode());
            YamlValue entry = new YamlValue(name.template(), name.line, tuple.getValueNode(), folder);
            if (entry.key.equals("<<")) {
                merged.addAll(entry.items());
            } else if (own.add(entry.key)) {
                entries.putIfAbsent(entry.key, entry);
            } else {
                entry.refuse("is given twice; remove one");
            }
        }
        merged.forEach(other -> other.collect(entries, visited, depth + 1));
    }

    /** It is empty also for a key without a value. */
    Optional<YamlValue> get(String name) {
        return entries().stream().filter(entry -> entry.key.equals(name) && !entry.isNull()).findFirst();
    }

    YamlValue require(String name) {
        return get(name).orElseThrow(() -> refusal("needs the key '" + name + "'"));
    }

    /** Reads each key that has a value and is no extension. The refusal of one does not stop the others. */
    void forEachKey(Consumer<YamlValue> reader) {
        entries().stream().filter(entry -> !entry.isNull() && !entry.key.startsWith("x-"))
                .forEach(entry -> folder.diagnostics().attempt(() -> reader.accept(entry)));
    }

    /** Reads each item of a list, or each entry of a mapping, in the same way. */
    void forEach(Consumer<YamlValue> reader) {
        (isMapping() ? entries() : items()).forEach(item -> folder.diagnostics().attempt(() -> reader.accept(item)));
    }

    /** A single value counts as a list of one. */
    List<YamlValue> items() {
        return node instanceof SequenceNode list ? list.getValue().stream().map(this::item).toList() : List.of(this);
    }

    private YamlValue item(Node inner) {
        // A message about an item has its key.
        folder.budget().charge(key.length());
        return new YamlValue(key, lineOf(line.file(), inner.getStartMark()), inner, folder);
    }

    /** The text before its variables are replaced. */
    String template() {
        if (node instanceof ScalarNode scalar) {
            folder.budget().charge(scalar.getValue().length());
            return scalar.getValue();
        }
        throw refusal("needs a single value here; put it in quotes if it has a colon or brackets");
    }

    Interpolation.Result interpolated() {
        Interpolation.Result result = Interpolation.of(template(), folder::variable, folder.template()::fallback, line);
        result.missing().forEach(name -> folder.diagnostics().warn(line, "the variable " + name + " is not set, so it is empty"));
        folder.budget().charge(result.text().length());
        return new Interpolation.Result(folder.template().corrected(result.text()), result.used(), result.missing());
    }

    String text() {
        return interpolated().text();
    }

    boolean isTrue() {
        return switch (text().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "y" -> true;
            case "false", "no", "off", "n" -> false;
            default -> throw refusal("must be true or false");
        };
    }

    SourceLine.Refusal refusal(String predicate) {
        return line.refusal("'" + key + "' " + predicate);
    }

    /** Notes a refusal, and lets the caller go on. */
    void refuse(String predicate) {
        folder.diagnostics().refuse(line, "'" + key + "' " + predicate);
    }

    void warn(String text) {
        folder.diagnostics().warn(line, text);
    }

    /** @param reason may be empty */
    void ignore(String reason) {
        warn("'" + key + "' is ignored" + (reason.isEmpty() ? "" : ": " + reason));
    }

    /** Names all other keys of a mapping as ignored. */
    void ignoreAllBut(String... read) {
        forEachKey(entry -> {
            if (!List.of(read).contains(entry.key)) {
                entry.ignore("");
            }
        });
    }
}
