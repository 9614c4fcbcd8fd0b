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
            ObjectNode json = ((ObjectNode) made.json()).put("password", login.password()).put("url", login.url())
                    .put("jdbcUrl", login.jdbcUrl()).put("readUrl", login.readUrl());
            printJson(login.publicUrl() == null ? json : json.put("publicUrl", login.publicUrl())
                    .put("publicJdbcUrl", login.publicJdbcUrl()).put("publicReadUrl", login.publicReadUrl()));
        } else {
            console().print(headline);
            console().print(new Table("URL", login.forPeople().url()).row("JDBC URL", login.forPeople().jdbcUrl()).toString());
            if (login.publicUrl() != null && !login.address().tls().equals("off")) {
                console().note("To check the certificate, use sslmode=verify-full, and name the cloud's CA in sslrootcert."
                        + " On a node, 'sudo lazuli certs trust' shows its file.");
            }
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
