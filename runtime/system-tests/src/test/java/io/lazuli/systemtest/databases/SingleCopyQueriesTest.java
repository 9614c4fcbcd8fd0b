package io.lazuli.systemtest.databases;

import static io.lazuli.systemtest.databases.QueriedDatabase.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.ApiException;
import io.lazuli.api.Download;
import io.lazuli.api.database.QueryApi.Format;
import io.lazuli.api.database.QueryApi.Parameter;
import io.lazuli.api.database.QueryApi.Query;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.query.Queries;
import io.lazuli.database.routes.DatabaseOperations.Named;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A database with a single copy, whose queries have little time. So what must succeed is repeated. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.QUERIES)
class SingleCopyQueriesTest {

    @AutoClose
    private static QueriedDatabase shop;
    private static volatile Queries queries;

    private static final class Caller implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("caller");
        }

        @Override
        public void start(ServiceContext node) {
            queries = node.require(Queries.class);
        }
    }

    @BeforeAll
    static void start() {
        shop = QueriedDatabase.start(1, "timeout = 700ms, max-running = 2, max-wait = 1 min", new Caller());
    }

    private static String check(String sql, Parameter... parameters) {
        try {
            queries.check(new Named("shop", Optional.empty()), new Query(sql, List.of(parameters)));
            return "fine";
        } catch (ApiException e) {
            return e.getMessage();
        }
    }

    @Test
    void aCheckFindsFaultsAndRunsNothing() {
        shop.own("create table checked (n int)");
        Map.of("select pg_sleep(600), :n", "fine", "select m from checked", "does not exist", "show all", "must be a SELECT",
                "with gone as (delete from checked returning n) table gone", "permission denied").forEach((sql, answer) ->
                Await.until(sql + " gives " + answer, () -> check(sql, new Parameter("n", "integer", null)).contains(answer)));
    }

    @Test
    void aDatabaseOfAnotherProjectIsNotFound() {
        assertEquals(DatabaseException.Reason.NOT_FOUND, assertThrows(DatabaseException.class,
                () -> queries.run(new Named("shop", Optional.of("other")), new Query("select", List.of()), 1)).reason());
    }

    @Test
    void aClientThatLeavesDuringItsDownloadGivesBackItsPlace() throws IOException {
        URI api = URI.create(shop.cloud().adminEndpoint("node-1"));
        String body = "{\"sql\": \"select repeat('x', 1000000) from generate_series(1, 30)\"}";
        try (Socket client = new Socket(api.getHost(), api.getPort())) {
            client.getOutputStream().write(("POST /api/v1/databases/shop/query/download HTTP/1.1\r\nHost: " + api.getAuthority()
                    + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                    .getBytes(UTF_8));
            assertEquals("HTTP/1.1 200", new String(client.getInputStream().readNBytes(12), UTF_8));
        }
        assertEquals(200, shop.post("query/download", "select 1").statusCode());
    }

    @Test
    void aScheduleNeedsNoPlaceOfDownloads() throws IOException {
        Named database = new Named("shop", Optional.empty());
        Query query = new Query("select 1", List.of());
        try (Download unsent = queries.download(database, query, Format.CSV, "unsent");
                Download scheduled = queries.scheduled(database, query, "scheduled")) {
            assertEquals(unsent.sizeBytes(), scheduled.sizeBytes());
        }
    }

    @Test
    void aQueryThatLiftsItsLimitsAndCatchesCancelsIsEndedAllTheSame() {
        shop.own("""
                create function stubborn() returns int language plpgsql as $$
                begin
                    perform set_config(name, '0', false)
                    from unnest('{statement_timeout, client_connection_check_interval}'::text[]) as name;
                    loop
                        begin
                            perform pg_sleep(600);
                        exception when query_canceled then
                        end;
                    end loop;
                end $$""");
        assertRefused(400, "more than 0.7 s", shop.post("query", "select stubborn()"));
        Await.until("its process has ended",
                () -> shop.own("select count(*) from pg_stat_activity where usename = 'lazuli_reader'").endsWith("\n0"));
    }

    @Test
    void theRowsThatCameInTimeAreKept() {
        Await.until("a result is cut off by time", () -> shop.post("query",
                        "select repeat('x', 10000), pg_sleep(n) from (values (0), (0), (600)) as pauses (n)").body()
                .contains("\"reason\":\"time\""));
    }

    @Test
    void anOwnerWhoHasClosedTheDatabaseIsToldHowToAdmitQueries() {
        shop.own("revoke connect on database shop from public");
        assertRefused(409, "GRANT CONNECT ON DATABASE", shop.post("query/download", "select 1"));
        shop.own("grant connect on database shop to lazuli_reader");
        assertEquals(200, shop.post("query/download", "select 1").statusCode());
    }
}
