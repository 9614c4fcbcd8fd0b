package io.lazuli.api.database;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;

/** More logins of a database, which do not own it. A database has at most {@value #MAX_LOGINS}. */
public final class LoginApi {

    public static final int MAX_LOGINS = 16;

    public static final Endpoint<Add, DatabaseApi.Database> ADD = Endpoint.put(
            "/databases/{database}/logins/{login}", Permission.OWN, Add.class, DatabaseApi.Database.class,
            "Adds a login, and waits until it has its rights; repeat the request while it answers 503").on(Target.DATABASE);

    public static final Endpoint<OfLogin, Empty> REMOVE = Endpoint.delete(
            "/databases/{database}/logins/{login}", Permission.OWN, OfLogin.class, Empty.class,
            "Removes a login that no deployment names, with its sessions, its grants and the policies that name only it")
            .on(Target.DATABASE);

    public static final Endpoint<OfLogin, DatabaseApi.Login> PASSWORD = Endpoint.get(
            "/databases/{database}/logins/{login}/password", Permission.OWN, OfLogin.class, DatabaseApi.Login.class,
            "Shows the current user of a login, its password and the URLs with both").revealing(Reveals.SECRETS)
            .on(Target.DATABASE);

    public static final Endpoint<Roll, DatabaseApi.Rolled> ROLL = Endpoint.post(
            "/databases/{database}/logins/{login}/password/roll", Permission.OWN, Roll.class, DatabaseApi.Rolled.class,
            "Gives the other user of a login a new password, and makes it the current one").on(Target.DATABASE);

    private LoginApi() {}

    /** What a login may do. Row-level security binds each of them. */
    public enum Access {
        /** It reads all tables, present and future. */
        READ,
        /** It also inserts, updates and deletes. */
        WRITE,
        /** It has only what the owner grants. */
        GRANTED
    }

    public record OfLogin(@InPath @Named(Name.DATABASE) String database, @InPath @Named(Name.LOGIN) String login) {}

    public record Add(
            @InPath @Named(Name.DATABASE) String database,
            @InPath @Named(Name.LOGIN) String login,
            @InQuery(value = "What it may do", fallback = "granted") Access access) {}

    public record Roll(
            @InPath @Named(Name.DATABASE) String database,
            @InPath @Named(Name.LOGIN) String login,
            @InQuery(value = "The passwordVersion to replace, so that a repetition does not roll again; 0 for the current one",
                    fallback = "0") @Range Integer from) {}

    /**
     * @param access {@code read}, {@code write} or {@code granted}
     * @param role the one that grants and policies name. SQL needs it in double quotes
     * @param user the one that logs in now
     */
    public record ExtraLogin(String name, String access, String role, String user, int passwordVersion) {}
}
