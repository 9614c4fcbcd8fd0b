package io.lazuli.host.packages;

import java.io.Closeable;
import java.io.IOException;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.slf4j.LoggerFactory;

/**
 * Registers the JDBC drivers of one run until it is closed. {@code DriverManager} looks for drivers once in a JVM, and keeps
 * their class loaders forever. It lets only the code of a driver's own loader remove it. So the run's loader defines a copy of
 * this class, which can use only what roles see.
 */
public final class DriverRegistration implements Closeable {

    /** A driver registers itself when its class is initialized. */
    public DriverRegistration() {
        try {
            ServiceLoader.load(Driver.class, getClass().getClassLoader()).forEach(driver -> {});
        } catch (ServiceConfigurationError | LinkageError e) {
            LoggerFactory.getLogger(DriverRegistration.class).warn("a JDBC driver of the package cannot be loaded", e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            for (Driver driver : DriverManager.drivers().toList()) {
                if (driver.getClass().getClassLoader() == getClass().getClassLoader()) {
                    DriverManager.deregisterDriver(driver);
                }
            }
        } catch (SQLException e) {
            throw new IOException("cannot deregister a JDBC driver", e);
        }
    }
}
