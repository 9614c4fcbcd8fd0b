package io.lazuli.host.program;

import static io.lazuli.kernel.config.ShellQuoting.quote;
import static io.lazuli.spec.conf.ProgramCommand.expand;

import io.lazuli.host.StartFailure;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.packages.JavaOptions;
import io.lazuli.host.packages.ServletContainer;
import io.lazuli.kernel.config.Secrets;
import io.lazuli.net.client.TrustFiles;
import io.lazuli.packing.ProfileWrapper;
import io.lazuli.spec.conf.CommitVariables;
import io.lazuli.spec.conf.IdentityVariables;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.conf.ProgramVariables;
import io.lazuli.spec.role.RoleKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What a program is started with. Touches no files.
 *
 * @param environment all of it
 * @param secretOptions of {@code java}, which reads them from a pipe where {@link #SECRET_OPTIONS} stands among its arguments
 */
record Launch(String program, List<String> arguments, Map<String, String> environment, List<String> secretOptions) {

    /** In the working directory, so that what a JVM leaves there is deleted with it. */
    static final String JAVA_TEMPORARY_DIRECTORY = ".tmp";
    static final String DEFAULT_PATH = "/usr/local/bin:/usr/bin:/bin";

    private static final String BASH = "/bin/bash";
    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));
    private static final String UTF_8_LOCALE = System.getProperty("os.name").startsWith("Mac") ? "en_US.UTF-8" : "C.UTF-8";
    private static final String SECRET_OPTIONS = "@/dev/fd/3";
    /** The names that a shell can export, without the carriers and those that it has for itself. */
    private static final Pattern EXPORTABLE = Pattern.compile("(?!(V[0-9]+|(OLD)?PWD|SHLVL|_|PATH)$)[A-Za-z_]\\w*");
    /** The gRPC of Python has roots of its own, and reads no other variable. */
    private static final String GRPC_ROOTS = "GRPC_DEFAULT_SSL_ROOTS_FILE_PATH";

    Launch(String program, List<String> arguments, Map<String, String> environment) {
        this(program, arguments, environment, List.of());
    }

    /** @param container empty unless the role runs a WAR */
    static Launch of(CodeSpec code, String connectionString, Map<String, String> ofRun, Map<String, String> inherited,
            Optional<ServletContainer> container) {
        refuseSecretsIn(code.options().command(), code);
        Map<String, String> environment = defaults(inherited);
        addDefaultsOfCloud(environment, code);
        environment.putAll(code.settings());
        environment.putAll(reserved(code, connectionString));
        environment.putAll(ofRun);
        List<String> command = code.options().command();
        List<String> arguments = new ArrayList<>(command.stream().skip(1).map(word -> expand(word, environment)).toList());
        container.map(ServletContainer::arguments).ifPresent(arguments::addAll);
        arguments.addAll(code.arguments());
        if (!ProgramCommand.isJava(command)) {
            return new Launch(expand(command.getFirst(), environment), arguments, environment);
        }
        List<String> variables = JavaOptions.variablesOf(code.options());
        List<String> options = variables.stream().map(name -> environment.getOrDefault(name, ""))
                .flatMap(text -> JavaOptions.applying(text, code.memoryMib()).stream()).toList();
        boolean hidden = !options.isEmpty() && variables.stream().anyMatch(
                name -> code.grant().secrets().containsKey(name) || Secrets.isMasked(name, environment.getOrDefault(name, "")));
        // Java reads no argument file that another one names.
        List<String> piped = options.stream().filter(option -> hidden && !option.startsWith("@")).toList();
        arguments.addAll(0, !hidden ? options
                : options.stream().map(option -> piped.contains(option) ? SECRET_OPTIONS : option).distinct().toList());
        container.ifPresent(present -> arguments.addAll(0, present.jvmOptions(environment)));
        // A JVM reports this variable in the role's log. Its own option needs no such line.
        boolean secret = code.grant().secrets().containsKey(TrustFiles.JAVA_VARIABLE);
        TrustFiles.javaOptionIn(secret ? "" : environment.getOrDefault(TrustFiles.JAVA_VARIABLE, "")).ifPresent(option -> {
            environment.remove(TrustFiles.JAVA_VARIABLE);
            arguments.addFirst(option);
        });
        arguments.addAll(0, List.of(
                "-Xmx" + code.memoryMib() + "m", "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + code.place().workDirectory().toAbsolutePath().resolve(JAVA_TEMPORARY_DIRECTORY)));
        return new Launch(JAVA_HOME.resolve("bin/java").toString(), arguments, environment, piped);
    }

    Launch withProgram(String executable) {
        return new Launch(executable, arguments, environment, secretOptions);
    }

    Launch withVariables(Map<String, String> further) {
        Map<String, String> variables = new TreeMap<>(environment);
        variables.putAll(further);
        return new Launch(program, arguments, variables, secretOptions);
    }

    /** @param first whether its programs hide those of the same name elsewhere */
    Launch withOnPath(Path directory, boolean first) {
        Map<String, String> variables = new TreeMap<>(environment);
        variables.merge("PATH", directory.toString(), (path, added) -> first ? added + ":" + path : path + ":" + added);
        return new Launch(program, arguments, variables, secretOptions);
    }

    /** The same through the {@link ProfileWrapper}. */
    Launch afterProfile(String executable, Predicate<Path> visible) {
        List<String> words = new ArrayList<>(
                Executables.exists(BASH, "", visible) ? ProfileWrapper.wordsFor(BASH) : ProfileWrapper.WORDS);
        words.add(executable);
        words.addAll(arguments);
        return new Launch(words.getFirst(), words.subList(1, words.size()), environment, secretOptions);
    }

    /** The {@code PATH} of a program that has no setting of that name. */
    static String searchPath(Map<String, String> inherited) {
        return JAVA_HOME.resolve("bin") + ":" + inherited.getOrDefault("PATH", DEFAULT_PATH);
    }

    /** What settings may replace. */
    static Map<String, String> defaults(Map<String, String> inherited) {
        Map<String, String> variables = new TreeMap<>(inherited);
        variables.put("PATH", searchPath(inherited));
        variables.put("JAVA_HOME", JAVA_HOME.toString());
        variables.putIfAbsent("LANG", UTF_8_LOCALE);
        variables.putIfAbsent("PYTHONUNBUFFERED", "1");
        return variables;
    }

    static void refuseSecretsIn(List<String> words, CodeSpec code) {
        ProgramCommand.referenceTo(words, code.grant().secrets().keySet()).ifPresent(key -> {
            throw new StartFailure(StartFailure.Kind.LASTING, "$(" + key + ") would put a secret on its command line;"
                    + " let it read the variable " + key);
        });
    }

    static void addDefaultsOfCloud(Map<String, String> environment, CodeSpec code) {
        if (code.options().identity().managed()) {
            environment.keySet().removeAll(IdentityVariables.WITHHELD);
            Optional.ofNullable(environment.get("SSL_CERT_FILE")).ifPresent(roots -> environment.putIfAbsent(GRPC_ROOTS, roots));
        }
        environment.putIfAbsent(ProgramVariables.WORKFLOWS, code.place().workflows().connectionString());
        // As a default it leaves a variable of that name in an image alone.
        environment.putAll(CommitVariables.of(code.settings().getOrDefault(CommitVariables.COMMIT, "")));
    }

    /** The reserved variables that images get too. */
    static Map<String, String> ofCloud(CodeSpec code, String connectionString) {
        Map<String, String> variables = new TreeMap<>(Map.of(
                ProgramVariables.INSTANCE_ID, code.instanceId(),
                ProgramVariables.ROLES_URL, code.place().rolesUrl().toString(),
                ProgramVariables.MEMORY_MIB, Integer.toString(code.memoryMib())));
        if (!code.options().identity().managed()) {
            variables.put(ProgramVariables.STORAGE, connectionString);
            variables.put(ProgramVariables.WORKFLOW_TOKEN, code.place().workflows().token());
        }
        if (code.options().hasSignIn()) {
            variables.put(IdentityVariables.SIGN_IN, code.options().identity().signIn().mode().name().toLowerCase(Locale.ROOT));
        }
        return variables;
    }

    private static Map<String, String> reserved(CodeSpec code, String connectionString) {
        Map<String, String> variables = ofCloud(code, connectionString);
        variables.put(ProgramVariables.PACKAGE, code.jars().jar().toAbsolutePath().toString());
        if (ProgramCommand.needsFiles(code.options())) {
            variables.put(ProgramVariables.PACKAGE_DIR, code.place().workDirectory().toAbsolutePath().toString());
        }
        if (code.kind() == RoleKind.WEB) {
            ProgramVariables.PORTS.forEach(name -> variables.put(name, Integer.toString(code.place().port())));
            ProgramVariables.HOSTS.forEach(name -> variables.put(name, code.place().host()));
        }
        return variables;
    }

    /**
     * What makes a shell become the program. Shells drop names such as {@code a.b} and change others such as {@code IFS}, so
     * {@code env} sets them all. With {@code -S} it takes the values from numbered variables. BusyBox has no {@code -S}; there
     * they are on its command line for a moment, unless some are secret. The shell itself then sets the masked ones whose names
     * it can. The braces keep a script that was cut off from running.
     */
    String script(String executable, boolean hasSecrets) {
        return script(executable, hasSecrets, " </dev/null");
    }

    /** As {@link #script}, but the program gets the shell's input. */
    String sessionScript(boolean hasSecrets) {
        return script(program, hasSecrets, "");
    }

    private String script(String executable, boolean hasSecrets, String redirection) {
        StringBuilder script = new StringBuilder("{\n");
        StringJoiner byEnv = new StringJoiner(" ", "-i ", "");
        StringJoiner byShell = new StringJoiner(" ");
        StringBuilder exports = new StringBuilder();
        StringBuilder unset = new StringBuilder("-u PWD -u OLDPWD -u SHLVL -u _ -u PATH");
        int number = 0;
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            String carrier = "V" + number++;
            script.append("export " + carrier + "=" + quote(variable.getValue()) + "\n");
            byEnv.add(variable.getKey() + "=${" + carrier + "}");
            unset.append(" -u " + carrier);
            if (EXPORTABLE.matcher(variable.getKey()).matches() && Secrets.isMasked(variable.getKey(), variable.getValue())) {
                exports.append("export " + variable.getKey() + "=\"$" + carrier + "\"\n");
            } else {
                byShell.add(quote(variable.getKey()) + "=\"$" + carrier + "\"");
            }
        }
        if (!secretOptions.isEmpty()) {
            script.append("exec 3<<'END'\n");
            secretOptions.forEach(option -> script.append(quoteForJava(option)).append('\n'));
            script.append("END\n");
        }
        script.append("set -- " + quote(executable));
        arguments.forEach(argument -> script.append(" " + quote(argument)));
        return script + "\nif [ \"$(V=1 env -S '-i a.b=${V}' 2>/dev/null)\" = a.b=1 ]; then\n"
                + "exec env -S " + quote(byEnv.toString()) + " \"$@\"" + redirection + "\nfi\n"
                + (hasSecrets ? "echo 'secret settings need a program env that knows -S; install GNU coreutils'; exit 126"
                        : exports + "exec env " + (exports.isEmpty() ? "-i" : unset) + " " + byShell + " \"$@\"" + redirection)
                + "\n}\n";
    }

    /** As one line of an argument file. */
    private static String quoteForJava(String option) {
        return '"' + option.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r") + '"';
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "Launch[" + program + "]";
    }
}
