package io.lazuli.cli.database;

import io.lazuli.api.Endpoint;
import io.lazuli.api.Name;
import io.lazuli.api.database.ReportApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.ServiceCall;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A command that names a database, and one of its reports or pages. */
abstract class OneReport extends ServiceCall {

    static final String SUBJECT = "reports";
    static final String VALUE_HELP = "The value of a parameter; may be repeated.";

    /** The node limits the time of a query. This is for a node that has fallen silent. */
    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(15);

    @Spec
    private CommandSpec command;

    @Parameters(index = "0", paramLabel = "DATABASE", description = "The database.")
    private String database;

    @Parameters(index = "1", paramLabel = "NAME", description = "Of a-z, 0-9, _ and -.")
    private String name;

    OneReport() {
        super(SUBJECT);
    }

    final String database() {
        return DatabaseClient.checked(Name.DATABASE, database);
    }

    final String name() {
        return DatabaseClient.checked(Name.REPORT, name);
    }

    final ReportApi.OfReport report() {
        return new ReportApi.OfReport(database(), name());
    }

    final AdminClient patientAdmin() {
        return admin().impatient(QUERY_TIMEOUT);
    }

    final <Q extends Record, R> Reply<R> ask(Endpoint<Q, R> endpoint, Q request) {
        return (endpoint.hasBody() ? patientAdmin() : admin()).ask(endpoint, request);
    }

    final ParameterException misuse(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
