package io.lazuli.role;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * A PostgreSQL database that the deployment names in {@code databases}. The package brings the JDBC driver, and a pool if it
 * wants one. The values do not change while an instance runs. A new password arrives by an update that replaces the instance.
 */
public interface RoleDatabase {

    /** As in {@code service.conf}, also if {@code --database} has led that name to another database. */
    String name();

    /** Without the user and the password, so it is no secret. */
    String jdbcUrl();

    /** One of two logins that take turns. Both act as the owner of the database. */
    String user();

    /** It is a secret. The instance's log shows a mask in its place. */
    String password();

    /**
     * Opens a new connection with the package's driver. The caller closes it.
     *
     * @throws SQLException also if the package has no driver for {@link #jdbcUrl()}
     */
    Connection connect() throws SQLException;
}
