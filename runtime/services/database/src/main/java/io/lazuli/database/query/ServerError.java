package io.lazuli.database.query;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An error that PostgreSQL has sent. */
final class ServerError extends IOException {

    private static final String TERMINATED = "57P01";
    private static final int MAX_FIELD_CHARS = 500;
    private static final Pattern IN_PARAMETER = Pattern.compile("^unnamed portal parameter \\$(\\d{1,3})");

    private final Map<Character, String> fields = new HashMap<>();

    /** @param body of the message, or its beginning */
    ServerError(String body) {
        for (String field : body.split("\0")) {
            if (!field.isEmpty()) {
                String text = field.length() > MAX_FIELD_CHARS ? field.substring(1, MAX_FIELD_CHARS) + "..." : field.substring(1);
                fields.put(field.charAt(0), text.replaceAll("\\p{Cntrl}", " "));
            }
        }
    }

    @Override
    public String getMessage() {
        return fields.getOrDefault('M', "");
    }

    /** The SQLSTATE. */
    String state() {
        return fields.getOrDefault('C', "");
    }

    /** Whether the session has ended, or was refused. */
    boolean isFatal() {
        return !"ERROR".equals(fields.get('V'));
    }

    /** Whether no standby will do better. They lack unlogged tables, and end a query that is in the way of their replay. */
    boolean needsPrimary() {
        return state().equals(TERMINATED) || getMessage().contains("conflict with recovery")
                || getMessage().contains("unlogged relations during recovery");
    }

    /** Whether the value of a parameter could not be read. Any other error can quote rows. */
    boolean isOfParameter() {
        return IN_PARAMETER.matcher(fields.getOrDefault('W', "")).find();
    }

    /** One line for the statement's author. */
    String explain(BoundSql sql) {
        Matcher parameter = IN_PARAMETER.matcher(fields.getOrDefault('W', ""));
        String place = "";
        if (parameter.find() && Integer.parseInt(parameter.group(1)) <= sql.parameters().size()) {
            place = "the parameter '" + sql.parameters().get(Integer.parseInt(parameter.group(1)) - 1).name() + "': ";
        } else if (fields.containsKey('P') && sql.text().contains("\n")) {
            long breaks = sql.text().codePoints().limit(Long.parseLong(fields.get('P')) - 1).filter(c -> c == '\n').count();
            place = "line " + (breaks + 1) + ": ";
        }
        return place + getMessage() + (fields.containsKey('H') ? ". " + fields.get('H') : "");
    }
}
