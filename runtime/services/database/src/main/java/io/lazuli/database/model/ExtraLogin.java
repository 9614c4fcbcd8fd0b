package io.lazuli.database.model;

import io.lazuli.api.database.LoginApi;
import java.util.List;

/**
 * A login that does not own the database. In PostgreSQL it is a role with the rights, and two roles that log in by turns.
 *
 * @param id random. A login that is made again under its name has another, and so loses the grants of the former one
 * @param verifiers the SCRAM-SHA-256 verifiers of the two roles that log in
 */
public record ExtraLogin(String name, LoginApi.Access access, String id, List<String> verifiers) {

    /** No name of a database has it. So these roles differ from the owner's, the cloud's and those of other databases. */
    public static final String SEPARATOR = ".";

    /** The role that grants and policies name. It cannot log in. */
    public static String role(String database, String login) {
        return database + SEPARATOR + login;
    }

    public ExtraLogin withVerifiers(List<String> next) {
        return new ExtraLogin(name, access, id, next);
    }

    /** Leaves out the verifiers. */
    @Override
    public String toString() {
        return name + " (" + access + ")";
    }
}
