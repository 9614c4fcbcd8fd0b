package io.lazuli.support.database;

import io.lazuli.role.RoleDatabase;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;
import java.util.ServiceLoader;

/** @param drivers the loader of the role's classes */
public record JdbcDatabase(String name, String jdbcUrl, String user, String password, ClassLoader drivers)
        implements RoleDatabase {

    private static final String SQL_STATE_CANNOT_CONNECT = "08001";

    /** {@code DriverManager} looks for drivers once in a JVM, but each run of an instance has classes of its own. */
    @Override
    public Connection connect() throws SQLException {
        Properties login = new Properties();
        login.setProperty("user", user);
        login.setProperty("password", password);
        for (Driver driver : ServiceLoader.load(Driver.class, drivers)) {
            if (driver.acceptsURL(jdbcUrl)) {
                return driver.connect(jdbcUrl, login);
            }
        }
        throw new SQLException("the package has no JDBC driver for the database '" + name
                + "'; add the dependency org.postgresql:postgresql", SQL_STATE_CANNOT_CONNECT);
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "database " + name;
    }
}
