package io.lazuli.host.packages;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the programs that a simple line of a shell starts. It says nothing of a line that it does not understand. Pure. */
final class ShellCalls {

    /** @param certain whether the line fails if the program is missing before it begins */
    record Call(String program, boolean certain) {}

    private static final Pattern SHELL = Pattern.compile("((/usr)?/bin/)?(sh|bash|dash)");
    /** What is quoted, escaped or expanded, and the redirection of a descriptor. None of it ends a command. */
    private static final Pattern OPAQUE =
            Pattern.compile("'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|\\\\.|\\$+\\([\\w.-]++\\)|\\$\\{[^}]*+}|[<>]&");
    /** How the {@code prestart} script of a {@code package.json} stands before its {@code start} script. */
    private static final Pattern PRESTART = Pattern.compile("^(trap exit TERM; )?\\(.*\\n\\) \\|\\| exit; ", Pattern.DOTALL);
    private static final Pattern COMPOUND = Pattern.compile("[(){}`'\"\\n#]|\\|\\||<<");
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\p{L}\\p{N}_./@+][\\p{L}\\p{N}_./@+-]*");
    private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_]\\w*=.*");
    /** They neither install a program nor change where programs are searched. */
    private static final Set<String> HARMLESS = Set.of("cd", "echo", "printf", "trap", "true", "umask", "ulimit", "set", "pwd");
    /** The other words that dash or bash do not search for. */
    private static final Set<String> OWN_WORDS = Set.of((". alias bg bind break builtin caller case command compgen complete "
            + "continue coproc declare dirs disown do done elif else enable esac eval exit export false fc fg fi for function "
            + "getopts hash help history if jobs kill let local logout mapfile popd pushd read readarray readonly return select "
            + "shift shopt source suspend test then time times type typeset unalias unset until wait while chdir")
            .split(" ", -1));

    private ShellCalls() {}

    /** Empty unless the command is {@code sh -c LINE}. Relative paths are left out after a {@code cd}. */
    static List<Call> of(List<String> command) {
        if (command.size() < 3 || !SHELL.matcher(command.getFirst()).matches() || !command.get(1).equals("-c")) {
            return List.of();
        }
        String start = PRESTART.matcher(command.get(2)).replaceFirst("");
        boolean first = start.equals(command.get(2));
        String line = OPAQUE.matcher(start.strip()).replaceAll("?").replaceFirst(";$", "");
        if (COMPOUND.matcher(line).find()) {
            return List.of();
        }
        List<Call> calls = new ArrayList<>();
        boolean moved = false;
        // The exit code of a line is that of its last list.
        String[] lists = line.split(";|\\||(?<!&)&(?!&)", -1);
        for (int list = 0; list < lists.length; list++) {
            for (String simple : lists[list].split("&&", -1)) {
                Optional<String> program = programIn(List.of(simple.strip().split("\\s+", -1)));
                if (program.isEmpty() || OWN_WORDS.contains(program.get())) {
                    return calls;
                }
                String name = program.get();
                moved |= name.equals("cd");
                if (!HARMLESS.contains(name) && !(moved && name.indexOf('/') > 0)) {
                    // An earlier program may install a later one, but hardly Node.js.
                    calls.add(new Call(name, list == lists.length - 1 && ((first && calls.isEmpty()) || name.equals("node"))));
                }
            }
        }
        return calls;
    }

    /** The first word after assignments, {@code exec} and {@code env}. Empty if it is not plain, or is searched elsewhere. */
    static Optional<String> programIn(List<String> words) {
        return words.stream().filter(word -> word.startsWith("PATH=") || !ASSIGNMENT.matcher(word).matches())
                .filter(word -> !word.matches("exec|((/usr)?/bin/)?env|-S")).findFirst().filter(PLAIN_WORD.asMatchPredicate());
    }
}
