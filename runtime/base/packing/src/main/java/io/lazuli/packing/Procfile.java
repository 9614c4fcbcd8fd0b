package io.lazuli.packing;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads lines of the form {@code NAME: COMMAND} as roles. Pure. */
public final class Procfile {

    static final String NAME = "Procfile";
    static final String PLAIN_NOTE = "All lines of the Procfile start, in sh. With 'lazuli deploy --heroku' only web does,"
            + " and lines get bash, .profile and DYNO.";

    private static final Pattern LINE = Pattern.compile("([A-Za-z0-9_-]+)[ \t]*:(.*)", Pattern.DOTALL);
    static final String WEB = "web";
    static final String RELEASE = "release";

    private Procfile() {}

    /** Its name at the top of a folder, in any letter case. */
    public static Optional<String> pathIn(Tree tree) {
        return tree.list("").stream().filter(name -> name.equalsIgnoreCase(NAME) && tree.isFile(name)).findFirst();
    }

    static FoundRoles roles(String text, ProcfileRules rules) throws PackingException {
        StringBuilder conf = new StringBuilder();
        StringJoiner summary = new StringJoiner(", ",
                "a " + NAME + (rules == ProcfileRules.HEROKU ? " with Heroku's rules: " : ": "), "");
        commands(text).forEach((role, command) -> {
            String kind = switch (role) {
                case WEB -> "web";
                case RELEASE -> "job";
                default -> "worker";
            };
            // As much as a role gets whose command is java itself.
            String memory = command.startsWith("java ") ? ", memory = 512 MiB" : "";
            String count = rules == ProcfileRules.HEROKU && kind.equals("worker") ? ", instances = 0" : "";
            conf.append("roles.\"" + role + "\" { kind = " + kind + ", " + ShellLine.key(command, rules) + memory + count
                    + " }\n");
            if (role.equals(RELEASE)) {
                conf.append("before-update = [" + RELEASE + "]\n");
            }
            summary.add(role + (role.equals(RELEASE) ? " (runs before each version)" : " (" + kind + " role)"));
        });
        return new FoundRoles(NAME, conf.toString(), summary.toString());
    }

    /** By the names of their roles, which have neither capitals nor underscores. */
    private static Map<String, String> commands(String text) throws PackingException {
        Map<String, String> commands = new LinkedHashMap<>();
        int number = 0;
        for (String line : text.lines().map(String::strip).toList()) {
            number++;
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            Matcher parts = LINE.matcher(line);
            if (!parts.matches() || parts.group(2).isBlank()) {
                throw new PackingException(NAME + ": line " + number + " is not of the form 'NAME: COMMAND', as in "
                        + "'web: node server.js'; a command has one line");
            }
            String role = parts.group(1).toLowerCase(Locale.ROOT).replace('_', '-').replaceAll("^-|-$", "");
            if (commands.put(role, parts.group(2).strip()) != null) {
                throw new PackingException(NAME + ": line " + number + " names the role '" + role + "' a second time");
            }
        }
        if (commands.isEmpty()) {
            throw new PackingException(NAME + " names no process; add a line such as 'web: node server.js', or remove the file");
        }
        return commands;
    }
}
