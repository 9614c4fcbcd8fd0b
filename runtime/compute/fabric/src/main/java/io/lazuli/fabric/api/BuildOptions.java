package io.lazuli.fabric.api;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a deployment remembers for the next deploy of a folder. It belongs to no version, so a rollback keeps it.
 *
 * @param command replaces the recipe, unless it is empty
 * @param variables what builds get, by name
 * @param dockerfile the path of the one to build, unless it is empty. There is no command then
 */
public record BuildOptions(boolean build, String command, boolean heroku, Map<String, Variable> variables, String dockerfile) {

    public static final BuildOptions NONE = new BuildOptions(false, "", false, Map.of());

    /** The options travel with each state of their deployment. */
    private static final int MAX_BYTES = 32 << 10;
    private static final int MAX_VARIABLES = 100;

    /** Where a variable's value comes from. */
    public enum Source { VALUE, SECRET, ROLES }

    /** @param text the value, or the name of the secret */
    public record Variable(Source source, String text) {

        /** The setting or secret of the same name that the roles have. */
        public static final Variable OF_ROLES = new Variable(Source.ROLES, "");

        /** Without the value. */
        @Override
        public String toString() {
            return source.name();
        }
    }

    /** What is absent stays as it is. */
    public record Edit(
            Optional<Boolean> build, Optional<String> command, Optional<Boolean> heroku, Map<String, Variable> variables,
            List<String> unset, Optional<String> dockerfile) {

        public static final Edit NONE = new Edit(Optional.empty(), Optional.empty(), Optional.empty(), Map.of(), List.of());

        public Edit {
            // Older nodes send none.
            dockerfile = Objects.requireNonNullElse(dockerfile, Optional.empty());
        }

        public Edit(Optional<Boolean> build, Optional<String> command, Optional<Boolean> heroku, Map<String, Variable> variables,
                List<String> unset) {
            this(build, command, heroku, variables, unset, Optional.empty());
        }

        public boolean namesCommand() {
            return !command.orElse("").isEmpty();
        }

        public boolean namesDockerfile() {
            return !dockerfile.orElse("").isEmpty();
        }
    }

    public BuildOptions {
        variables = Map.copyOf(variables);
        // Older nodes send none.
        dockerfile = Objects.requireNonNullElse(dockerfile, "");
    }

    public BuildOptions(boolean build, String command, boolean heroku, Map<String, Variable> variables) {
        this(build, command, heroku, variables, "");
    }

    public BuildOptions after(Edit edit) {
        Map<String, Variable> next = new HashMap<>(variables);
        edit.unset().forEach(next::remove);
        next.putAll(edit.variables());
        return new BuildOptions(edit.build().orElse(build), edit.namesDockerfile() ? "" : edit.command().orElse(command),
                edit.heroku().orElse(heroku), next, edit.namesCommand() ? "" : edit.dockerfile().orElse(dockerfile));
    }

    /** What makes these of {@link #NONE}. */
    public Edit asEdit() {
        return equals(NONE) ? Edit.NONE
                : new Edit(Optional.of(build), Optional.of(command), Optional.of(heroku), variables, List.of(),
                        Optional.of(dockerfile));
    }

    public List<String> secretNames() {
        return variables.values().stream().filter(variable -> variable.source() == Source.SECRET).map(Variable::text).distinct()
                .sorted().toList();
    }

    /** Why a deployment cannot keep them. */
    public Optional<String> objection() {
        long bytes = Stream.concat(Stream.of(command),
                        variables.entrySet().stream().map(variable -> variable.getKey() + variable.getValue().text()))
                .mapToLong(text -> text.getBytes(StandardCharsets.UTF_8).length).sum();
        return bytes <= MAX_BYTES && variables.size() <= MAX_VARIABLES ? Optional.empty()
                : Optional.of("builds can have at most " + MAX_VARIABLES + " settings, and " + MAX_BYTES + " bytes together with"
                        + " their command; make long values secrets, or take some back with --build-unset KEY");
    }
}
