package io.lazuli.database.engine;

import com.typesafe.config.ConfigFactory;

/** The machine's PostgreSQL, for the tests that need it. */
public final class TestPostgres {

    /** Looks where a node looks. */
    public static final Installations INSTALLED = new Installations(ConfigFactory.systemProperties());

    private TestPostgres() {}
}
