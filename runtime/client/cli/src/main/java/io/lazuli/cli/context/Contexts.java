package io.lazuli.cli.context;

import io.lazuli.api.Name;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.Spelling;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Names for clouds elsewhere.
 *
 * @param current the context of commands that name no cloud; {@link #LOCAL} for the cloud of this machine
 */
public record Contexts(String current, Map<String, Context> byName) {

    public static final String LOCAL = "local";
    static final Contexts NONE = new Contexts(LOCAL, Map.of());

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    /**
     * A cloud's management API.
     *
     * @param ca the file of the cloud's own roots. It is read at each use, so it follows a replacement of the CA
     * @param project that of commands which name none
     */
    public record Context(List<String> endpoints, Optional<String> token, Optional<Path> ca, Optional<String> project) {

        public Context {
            endpoints = List.copyOf(endpoints);
        }

        public Context inProject(String other) {
            return new Context(endpoints, token, ca, Optional.of(other));
        }

        @Override
        public String toString() {
            return String.join(", ", endpoints) + project.map(name -> ", project " + name).orElse("");
        }
    }

    public Contexts {
        byName = Map.copyOf(byName);
    }

    /** An empty name, as from a variable that is not set, must not mean {@code default}. */
    public static String checkedProject(String name) {
        return CliException.checking(() -> Name.PROJECT.checked(name));
    }

    /** Empty for {@link #LOCAL}. Throws a {@link CliException} if there is no such context. */
    public Optional<Context> find(String name) {
        if (!name.equals(LOCAL) && !byName.containsKey(name)) {
            String hint = Spelling.hint(Spelling.nearest(name, byName.keySet()).or(() -> Spelling.nearest(name, List.of(LOCAL))));
            throw new CliException(
                    "there is no context '" + name + "'" + (hint.isEmpty() ? "; 'lazuli context list' shows them" : hint));
        }
        return Optional.ofNullable(byName.get(name));
    }

    public Contexts with(String name, Context context) {
        if (name.equals(LOCAL) || !NAME.matcher(name).matches()) {
            throw new CliException("the name of a context has 1 to 63 of A-Z a-z 0-9 . _ - and is not '" + LOCAL + "'");
        }
        Map<String, Context> more = new TreeMap<>(byName);
        more.put(name, context);
        return new Contexts(current, more);
    }

    public Contexts withProject(String name, String project) {
        return with(name, find(name).orElseThrow(() -> new CliException(
                "'" + LOCAL + "' stores no project; give --project to each "
                + "command, or name this cloud: lazuli context add NAME --endpoint 127.0.0.1 --project " + project))
                .inProject(project));
    }

    public Contexts using(String name) {
        return new Contexts(find(name).isPresent() ? name : LOCAL, byName);
    }

    public Contexts without(String name) {
        if (find(name).isEmpty()) {
            throw new CliException("'" + LOCAL + "' is the cloud of this machine and cannot be removed");
        }
        Map<String, Context> rest = new TreeMap<>(byName);
        rest.remove(name);
        return new Contexts(current.equals(name) ? LOCAL : current, rest);
    }
}
