package io.lazuli.testing.databases;

import static io.lazuli.testing.databases.QueriedDatabase.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.database.engine.NeedsPostgres;
import io.lazuli.testing.Await;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A database with a single copy, whose queries have little time. */
@NeedsPostgres
class SingleCopyQueriesTest {

    @AutoClose
    private static QueriedDatabase shop;

    @BeforeAll
    static void start() {
        shop = QueriedDatabase.start(1, "timeout = 700ms");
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
