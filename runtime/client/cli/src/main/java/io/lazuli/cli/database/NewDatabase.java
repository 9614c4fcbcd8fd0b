package io.lazuli.cli.database;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.Table;

/** A command that makes a database. */
abstract class NewDatabase extends OneDatabase {

    /** Prints its URLs. Only an owner gets them with the password. */
    final void report(Reply<Database> made, String headline) {
        DatabaseApi.Login login = login(made.value());
        if (json()) {
            printJson(((ObjectNode) made.json()).put("password", login.password()).put("url", login.url())
                    .put("jdbcUrl", login.jdbcUrl()).put("readUrl", login.readUrl()));
        } else {
            console().print(headline);
            console().print(new Table("URL", login.url()).row("JDBC URL", login.jdbcUrl()).toString());
            made.value().problems().forEach(problem -> console().note("lazuli: warning: " + problem));
        }
    }

    private DatabaseApi.Login login(Database database) {
        String name = database.name();
        try {
            return new DatabaseClient(this).login(name).value();
        } catch (AdminException e) {
            if (!e.isDenial()) {
                throw e;
            }
            console().note("Only an owner sees the password. Roles get it by 'databases = [" + name + "]' in service.conf.");
            return DatabaseApi.Login.of(name, database.user(), "", database.passwordVersion(), database.address());
        }
    }
}
