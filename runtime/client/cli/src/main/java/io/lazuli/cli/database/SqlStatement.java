package io.lazuli.cli.database;

import java.util.Set;

/**
 * One statement of a script.
 *
 * @param verb its first word in upper case, or its first sign
 */
record SqlStatement(String text, String verb) {

    boolean changesRows() {
        return Set.of("INSERT", "UPDATE", "DELETE", "MERGE").contains(verb);
    }

    /** All of these can run within a transaction, unlike VACUUM. */
    boolean mayReturnManyRows() {
        return changesRows() || Set.of("SELECT", "WITH", "TABLE", "VALUES", "EXECUTE", "(").contains(verb);
    }
}
