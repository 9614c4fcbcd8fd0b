package io.lazuli.systemtest.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One row of {@code rights.txt}, which explains its form.
 *
 * @param least the role of each column
 * @param hides whether a refusal may say that there is no such thing
 * @param uri from the root of the server
 */
record Right(List<String> least, boolean hides, String method, String uri, String body) {

    /** In ascending order. */
    private static final List<String> ROLES = List.of("run", "read", "oper", "own");
    private static final Pattern ROW =
            Pattern.compile("((?:(?:all|any|run|read|oper|own|-) +){5})(hides )?([A-Z]+) (/\\S*)(?: (.*))?");

    /** Where a token has its grant. */
    enum Column { CLOUD, PROJECT, DEPLOYMENT, ACCOUNT, OTHER }

    static List<Right> table() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/rights.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).map(Right::parse).toList();
    }

    private static Right parse(String line) {
        Matcher row = ROW.matcher(line);
        if (!row.matches()) {
            throw new IllegalArgumentException("this is no row: " + line);
        }
        String uri = row.group(4).startsWith("//") ? row.group(4).substring(1) : "/api/v1" + row.group(4);
        return new Right(List.of(row.group(1).split(" +")), row.group(2) != null, row.group(3), uri,
                row.group(5) == null ? "" : row.group(5));
    }

    boolean needsToken() {
        return !least.getFirst().equals("all");
    }

    boolean needsGrant() {
        return needsToken() && !least.getFirst().equals("any");
    }

    /** @param role 0 for a runner, 1 for a reader, 2 for an operator, 3 for an owner. A reader runs nothing */
    boolean admits(Column column, int role) {
        int needed = ROLES.indexOf(least.get(column.ordinal()));
        return !needsGrant() || needed >= 0 && role >= needed && !(needed == 0 && role == 1);
    }

    /** @param path of an operation of the OpenAPI document */
    boolean isOf(String otherMethod, String path) {
        return method.equalsIgnoreCase(otherMethod)
                && uri.matches(path.replace("{rest}", "[^?]+").replaceAll("\\{\\w+}", "[^/?]+") + "(\\?.*)?");
    }

    @Override
    public String toString() {
        return (method + " " + uri + " " + body).strip();
    }
}
