package io.lazuli.fabric.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.admin.AdminTest;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobRoutesTest extends AdminTest {

    @Test
    void jobsAndRunsAreListedUnderTheirNamesInTheApi() throws Exception {
        assertEquals(new JsonObject("""
                {"jobs":[{"deployment":"shop","role":"report","schedule":"@daily","timeZone":"UTC","nextMillis":400,
                  "overdue":false,"retries":0,"overlap":false,"timeoutMillis":null,"beforeUpdate":false}],
                 "runs":[{"deployment":"shop","role":"report","number":7,"state":"Lost","exitCode":null,"error":"gone",
                  "trigger":"Schedule","arguments":[],"version":2,"dueMillis":100,"missed":3,"attempt":1,"retriedAs":null,
                  "node":"node-1","startedAtMillis":200,"endedAtMillis":300}]}""").encode(), jobs("GET", "", "").body());
    }

    @Test
    void aRunIsStartedReadAndStopped() throws Exception {
        assertEquals(201, jobs("POST", "/report/runs", "{\"requestId\":\"r\",\"arguments\":[\"a b\"]}").statusCode());
        assertEquals(JsonObject.of("text", "hello", "nextOffset", 15, "skipped", false),
                new JsonObject(jobs("GET", "/report/runs/7?offset=10", "").body()).getJsonObject("log"));
        assertEquals(200, jobs("POST", "/report/runs/7/stop", "").statusCode());

        assertEquals(List.of("[start, shop, report, r, [a b]]", "[read, shop, report, 7]", "[stop, shop, report, 7]"),
                cloud.calls);
    }

    @Test
    void aWrongBodyStartsNothing() throws Exception {
        String tooLong = "x".repeat(JobRoutes.MAX_ARGUMENT_CHARS + 1);
        for (String field : List.of("\"args\":[]", "\"arguments\":\"a\"", "\"arguments\":[1]", "\"arguments\":[\"\\u0000\"]",
                "\"arguments\":[\"" + tooLong + "\"]", "\"requestId\":\"\"")) {
            assertError(400, "InvalidRequest", jobs("POST", "/report/runs", "{" + field + "}"));
        }

        assertEquals(List.of(), cloud.calls);
    }

    private HttpResponse<String> jobs(String method, String path, String body) throws Exception {
        return send(method, "/deployments/shop/jobs" + path, BodyPublishers.ofString(body));
    }
}
