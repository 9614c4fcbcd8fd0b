package io.lazuli.database.proxy;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ReaderLogin;
import io.netty.channel.Channel;

/** An error with which the proxy ends a connection. Pools and drivers go by its SQLSTATE. */
record Farewell(String sqlState, String text) {

    static final String CANNOT_CONNECT_NOW = "57P03";
    private static final String ADMIN_SHUTDOWN = "57P01";
    private static final String PROTOCOL_VIOLATION = "08P01";
    private static final String NOT_AUTHORIZED = "28000";
    private static final String TOO_MANY_CONNECTIONS = "53300";
    private static final String OUTCOME_UNKNOWN = "08007";
    private static final String UNKNOWN_DATABASE = "3D000";
    private static final int MAX_NAME_CHARS = 63;

    static final Farewell MALFORMED = new Farewell(PROTOCOL_VIOLATION,
            "this port expects a startup message of PostgreSQL's protocol 3, of at most " + Packet.MAX_BYTES + " bytes");
    static final Farewell EARLY_BYTES = new Farewell(PROTOCOL_VIOLATION, "the client has sent more before it was answered");
    static final Farewell IMPOSSIBLE_LENGTH = new Farewell(PROTOCOL_VIOLATION, "a message has an impossible length");
    static final Farewell NO_ALPN = new Farewell(PROTOCOL_VIOLATION, "direct TLS needs the ALPN protocol \"postgresql\"");
    static final Farewell SLOW_LOGIN =
            new Farewell(PROTOCOL_VIOLATION, "the login has taken longer than lazuli.database-proxy.startup-timeout");
    static final Farewell NO_TLS = new Farewell(NOT_AUTHORIZED, "this port requires TLS; connect with sslmode=require");
    static final Farewell NO_USER = new Farewell(NOT_AUTHORIZED, "the client has named no user");
    static final Farewell ADMIN = new Farewell(NOT_AUTHORIZED,
            "only the cloud logs in as " + Definition.ADMIN + " or " + ReaderLogin.NAME
            + "; use the login in the URL of the database");
    static final Farewell REPLICATION =
            new Farewell(NOT_AUTHORIZED, "this port takes no replication connections; copy a database with pg_dump");
    static final Farewell PORT_FULL = new Farewell(TOO_MANY_CONNECTIONS,
            "this node is busy with too many connections; close some, or raise lazuli.database-proxy.max-connections");
    static final Farewell LOGIN_INTERRUPTED =
            new Farewell(CANNOT_CONNECT_NOW, "the database has changed its server during the login; connect again");
    static final Farewell MOVED = new Farewell(ADMIN_SHUTDOWN, "the database leaves this server; connect again");
    static final Farewell STOPPING = new Farewell(ADMIN_SHUTDOWN, "this node is stopping; connect again");
    static final Farewell INTERRUPTED = new Farewell(OUTCOME_UNKNOWN,
            "the way to the server has closed during a request; connect again, and check whether it was committed");
    static final Farewell NOT_REPLICATED = new Farewell(OUTCOME_UNKNOWN,
            "no standby has confirmed a request that was cancelled or slow; connect again, and check whether it was committed");

    static Farewell unknown(String database) {
        return new Farewell(UNKNOWN_DATABASE, named(database) + (database.equals("postgres")
                ? " does not exist for this login; 'lazuli database scratch NAME' lets an owner's tools create databases"
                : " does not exist, or this node hears none of its copies; see 'lazuli database list'"));
    }

    static Farewell tooManyHeld(String database) {
        return new Farewell(TOO_MANY_CONNECTIONS, named(database) + " is busy: too many connections wait for its server");
    }

    static Farewell waitedTooLong(String database, long millis, String obstacle) {
        return new Farewell(CANNOT_CONNECT_NOW, named(database) + " has not answered within " + millis + " ms: " + obstacle
                + "; see 'lazuli database show'");
    }

    private static String named(String database) {
        return "database \"" + database.substring(0, Math.min(database.length(), MAX_NAME_CHARS)).replaceAll("[^ -~]", "?") + '"';
    }

    /** Ends the connection. */
    void sendTo(Channel client) {
        client.write(new Message(Message.ERROR, "SFATAL\0VFATAL\0C" + sqlState + "\0M" + text + "\0\0").encode());
        Connections.finish(client);
    }
}
