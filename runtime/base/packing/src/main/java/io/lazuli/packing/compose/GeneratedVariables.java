package io.lazuli.packing.compose;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The generated variables of one template, and which of them stay plain settings. */
final class GeneratedVariables {

    /** A project has no more secrets. */
    private static final int MAX_VARIABLES = 200;

    /** By their keys. Each comes after its inputs. */
    private final Map<String, GeneratedVariable> variables = new LinkedHashMap<>();
    private final Map<String, String> plainValues = new HashMap<>();

    /** Returns its reference. */
    String add(String name, String key, Generator generator, SourceLine line) {
        if (variables.size() == MAX_VARIABLES && !variables.containsKey(key)) {
            throw line.refusal("a template can generate at most " + MAX_VARIABLES + " values");
        }
        return variables.computeIfAbsent(key, any -> new GeneratedVariable(name, key, generator, Optional.empty())).reference();
    }

    /** Notes the caller's value, if the text is the reference of a variable that has none yet. Returns whether it now has it. */
    boolean give(String text, String value) {
        return GeneratedVariable.keyOf(text).map(key -> variables.computeIfPresent(key, (any, known) -> known.given().isPresent()
                ? known : new GeneratedVariable(known.name(), key, known.generator(), Optional.of(value))))
                .flatMap(GeneratedVariable::given).filter(value::equals).isPresent();
    }

    /**
     * If the caller gives all values and no secret has one, they stay plain settings, as in any compose file. So does an empty
     * value that displaces no secret. Returns whether the template needs no secret.
     *
     * @param inFiles whether an inline file may have one, which would put it into the package
     */
    boolean decide(ComposeFolder folder, SourceLine line, boolean inFiles) {
        DeployTarget target = folder.target();
        variables.replaceAll((key, variable) -> {
            if (!variable.given().equals(Optional.of(""))) {
                return variable;
            }
            boolean stored = target.hasSecretOf(List.of(variable));
            folder.diagnostics().warn(line, variable.name() + " is given as empty, so "
                    + (stored ? "its secret counts" : "no value is generated for it"));
            return stored ? new GeneratedVariable(variable.name(), key, variable.generator(), Optional.empty()) : variable;
        });
        boolean allPlain = variables.isEmpty() || (!inFiles
                && variables.values().stream().allMatch(variable -> variable.given().isPresent())
                && !target.hasSecretOf(variables.values()));
        target.emptyVariables().forEach(key -> plainValues.put(key, ""));
        variables.forEach((key, variable) -> variable.given().filter(value -> allPlain || value.isEmpty())
                .ifPresent(value -> plainValues.put(key, value)));
        return allPlain;
    }

    /** Puts the values that are no secrets into a text. */
    String withPlainValues(String text) {
        return GeneratedVariable.expand(text, plainValues::get);
    }

    /** The keys of the variables to which a text refers. */
    List<String> keysIn(String text) {
        return GeneratedVariable.keysIn(text).stream().filter(variables::containsKey).toList();
    }

    /** The variables with these keys and their inputs, each after its inputs. */
    List<GeneratedVariable> needed(Collection<String> keys) {
        Set<String> needed = new HashSet<>(keys);
        List.copyOf(variables.values()).reversed().stream().filter(variable -> needed.contains(variable.key()))
                .forEachOrdered(variable -> needed.addAll(variable.generator().inputs()));
        return variables.values().stream().filter(variable -> needed.contains(variable.key()))
                .filter(variable -> !plainValues.containsKey(variable.key())).toList();
    }
}
