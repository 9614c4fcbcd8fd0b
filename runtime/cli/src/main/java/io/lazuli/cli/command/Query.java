package io.lazuli.cli.command;

import io.lazuli.cli.admin.AdminClient;
import java.util.StringJoiner;

/** The query of a request to the management API. */
public final class Query {

    private final StringJoiner text = new StringJoiner("&", "?", "").setEmptyValue("");

    /** @param value null to leave the parameter out */
    public Query add(String name, Object value) {
        if (value != null) {
            text.add(name + "=" + AdminClient.encode(value.toString()));
        }
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
