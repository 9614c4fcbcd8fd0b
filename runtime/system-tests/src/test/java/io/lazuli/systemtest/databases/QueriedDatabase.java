package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiJson;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.QueryApi.Parameter;
import io.lazuli.api.database.QueryApi.Query;
import io.lazuli.api.database.QueryApi.Result;
import io.lazuli.service.Service;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The database {@code shop} of a cloud, as its owner and as a caller of the routes for queries see it. */
record QueriedDatabase(TestCloud cloud) implements AutoCloseable {

    static QueriedDatabase start(int nodes, String querySettings, Service... more) {
        QueriedDatabase shop = new QueriedDatabase(TestCloud.startWith(() -> List.of(more), nodes, "lazuli.store.max-groups = 1",
                "lazuli.database { max-connections = 20, query {" + querySettings + "} }"));
        shop.cloud.command("database", "create", "shop");
        shop.awaitReady();
        return shop;
    }

    void awaitReady() {
        Await.until("all copies serve", () -> show().state().equals("ready"));
        Await.until("a query is answered by the right copy", () -> post("query", "select").body()
                .contains("\"standby\":" + (cloud.nodeIds().size() > 1)));
    }

    DatabaseApi.Database show() {
        return cloud.admin().call(DatabaseApi.SHOW, new DatabaseApi.OfDatabase("shop"));
    }

    /** Runs SQL as the owner, on the primary, and returns its CSV. */
    String own(String sql) {
        return cloud.command("database", "query", "shop", sql, "--csv").text().strip();
    }

    /** The same, and returns when all standbys show it. */
    void change(String sql) {
        own(sql);
        String lsn = own("select pg_current_wal_lsn()").lines().toList().getLast();
        Await.until("the standbys have replayed it", () -> own("select count(*) from pg_stat_replication"
                + " where sync_priority > 0 and replay_lsn < '" + lsn + "'").endsWith("\n0"));
    }

    HttpResponse<String> post(String route, String sql, Parameter... parameters) {
        return cloud.http("node-1", "POST", "/api/v1/databases/shop/" + route,
                new String(ApiJson.write(new Query(sql, List.of(parameters))), StandardCharsets.UTF_8));
    }

    <T> T get(String route, Class<T> reply) {
        return read(cloud.http("node-1", "GET", "/api/v1/databases/shop/" + route, ""), reply);
    }

    Result run(String sql, Parameter... parameters) {
        return read(post("query", sql, parameters), Result.class);
    }

    static <T> T read(HttpResponse<String> response, Class<T> reply) {
        assertEquals(200, response.statusCode(), response.body());
        return ApiJson.read(response.body(), reply);
    }

    static void assertRefused(int status, String cause, HttpResponse<String> response) {
        assertTrue(response.statusCode() == status && response.body().contains(cause), response.statusCode() + response.body());
    }

    @Override
    public void close() {
        cloud.close();
    }
}
