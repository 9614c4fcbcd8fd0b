package io.lazuli.host.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.host.instance.HealthCheck.Answer;
import io.lazuli.host.instance.HealthCheck.Request;
import io.lazuli.host.instance.HealthProbe.Result;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;

class HealthCheckTest {

    private final List<String> names = new ArrayList<>(List.of("shop.example.com", "shop.localhost"));
    private final List<String> asked = new ArrayList<>();
    private HealthCheck check = accepting("");

    private HealthCheck accepting(String statuses) {
        return new HealthCheck(new RoleOptions(List.of(), "/up", 0, 0, List.of(), false)
                .with("web", new WebOptions(0, 0, statuses, false, false, "", false, "", "")), 2_000, () -> names);
    }

    /** Each 301 leads to HTTPS. */
    private String run(ToIntFunction<Request> server) {
        asked.clear();
        return check.run(request -> {
            asked.add(request.host());
            int status = server.applyAsInt(request);
            return new Answer(status, status == 301);
        }).problem();
    }

    @Test
    void theNameThatPassesIsKeptUntilItIsRefused() {
        assertEquals("", run(request -> request.host().equals("shop.localhost") ? 200 : 400));
        assertEquals(List.of("", "shop.example.com", "shop.localhost"), asked);
        assertEquals("", run(request -> 200));
        assertEquals(List.of("shop.localhost"), asked);
        names.add("new.example.com");
        assertEquals("", run(request -> request.host().equals("new.example.com") ? 200 : Answer.CLOSED));
    }

    @Test
    void aRefusalOfAllNamesSaysWhatWasTried() {
        assertEquals("GET /up answered 400; with Host shop.example.com it answered 404; also tried: shop.localhost",
                run(request -> request.host().isEmpty() ? 400 : 404));
    }

    @Test
    void neitherAnErrorNorATimeoutIsHiddenByAnotherName() {
        assertEquals("GET /up answered 503", run(request -> request.host().isEmpty() ? 503 : 200));
        assertEquals(new Result("GET /up got no answer within 2 s ('health-timeout')", true), check.run(request -> {
            if (request.host().isEmpty()) {
                throw new SocketTimeoutException();
            }
            return new Answer(200, false);
        }));
    }

    @Test
    void aRedirectToHttpsDoesNotHideTheApplicationsOwnCheck() {
        assertEquals("GET /up (Host shop.example.com, as HTTPS) answered 500",
                run(request -> request.host().isEmpty() ? 400 : request.https() ? 500 : 301));
    }

    @Test
    void aRedirectUnderTheAddressPassesUnlessTheRoleAcceptsOtherStatuses() {
        ToIntFunction<Request> server = request -> request.https() ? 401 : 301;
        assertEquals("", run(server));
        assertEquals(Request.BY_ADDRESS, check.kept());
        check = accepting("200,401");
        assertEquals("", run(server));
        assertEquals(new Request("", true), check.kept());
    }
}
