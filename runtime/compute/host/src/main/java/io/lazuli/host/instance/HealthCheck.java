package io.lazuli.host.instance;

import io.lazuli.host.instance.HealthProbe.Result;
import io.lazuli.spec.role.HealthStatuses;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Decides what the health checks of one run ask. Django and Rails refuse a {@code Host} that they do not know, so a check that
 * is refused goes on with the role's host names. The next one begins with the name that was accepted. One check at a time.
 */
final class HealthCheck {

    private static final HealthStatuses DEFAULT_STATUSES = HealthStatuses.parse("200-399");
    /** Of one check, beside the address. They are those of up to 16 routes, and the default names. */
    private static final int MAX_NAMES = 24;

    /** @param host empty for the instance's address */
    record Request(String host, boolean https) {
        static final Request BY_ADDRESS = new Request("", false);

        String text() {
            return host.isEmpty() && !https ? "" : " (" + (host.isEmpty() ? "" : "Host " + host + (https ? ", " : ""))
                    + (https ? "as HTTPS" : "") + ")";
        }
    }

    /** @param status {@link #CLOSED} if the server closed the connection instead, as nginx does for an unknown host */
    record Answer(int status, boolean redirectsToHttps) {
        static final int CLOSED = 0;

        String text() {
            return status == CLOSED ? "was closed without an answer" : "answered " + status;
        }
    }

    interface Server {
        Answer ask(Request request) throws IOException;
    }

    private final String path;
    private final WebOptions web;
    private final HealthStatuses statuses;
    private final long timeoutMillis;
    private final Supplier<List<String>> names;
    private volatile Request kept = Request.BY_ADDRESS;

    HealthCheck(RoleOptions options, long timeoutMillis, Supplier<List<String>> names) {
        String own = options.web().healthStatuses();
        this.path = options.healthPath();
        this.web = options.web();
        this.statuses = own.isEmpty() ? DEFAULT_STATUSES : HealthStatuses.parse(own);
        this.timeoutMillis = timeoutMillis;
        this.names = names;
    }

    WebOptions web() {
        return web;
    }

    /** Empty for the default check of the role's protocol. */
    String path() {
        return path;
    }

    long timeoutMillis() {
        return timeoutMillis;
    }

    /** What the next check begins with. */
    Request kept() {
        return kept;
    }

    /** Blocks. */
    Result run(Server server) {
        List<Request> requests = new ArrayList<>(List.of(kept));
        String refusal = "";
        for (int i = 0; i < requests.size(); i++) {
            Request request = requests.get(i);
            Answer answer;
            try {
                answer = server.ask(request);
                // Such a redirect comes before the application's own check. One that passes under the address is left at that.
                if (answer.redirectsToHttps() && !request.https() && !(request.host().isEmpty() && passes(answer))) {
                    request = new Request(request.host(), true);
                    answer = server.ask(request);
                }
            } catch (IOException e) {
                kept = e instanceof SocketTimeoutException ? request : kept;
                return failed("GET " + path + request.text(), e);
            }
            String problem = "GET " + path + request.text() + " " + answer.text();
            if (passes(answer) || answer.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
                kept = request;
                return passes(answer) ? Result.PASSED : Result.failed(problem);
            }
            if (i == 0) {
                refusal = problem;
                requests.addAll(othersThan(request));
            } else if (i == 1) {
                refusal += "; " + (request.host().isEmpty() ? "with its address as Host" : "with Host " + request.host())
                        + " it " + answer.text();
            }
        }
        List<Request> further = requests.subList(Math.min(2, requests.size()), requests.size());
        return Result.failed(refusal + (further.isEmpty() ? "" : "; also tried: " + hosts(further)));
    }

    Result failed(String asked, IOException cause) {
        return cause instanceof SocketTimeoutException
                ? new Result(asked + " got no answer within " + RunHealth.text(timeoutMillis) + " ('health-timeout')", true)
                : Result.failed(asked + " failed: " + cause.getMessage());
    }

    private boolean passes(Answer answer) {
        return statuses.contains(answer.status());
    }

    private List<Request> othersThan(Request refused) {
        List<Request> others = new ArrayList<>(
                names.get().stream().limit(MAX_NAMES).map(name -> new Request(name, false)).toList());
        others.add(Request.BY_ADDRESS);
        others.removeIf(other -> other.host().equals(refused.host()));
        return others;
    }

    private static String hosts(List<Request> requests) {
        return String.join(", ",
                requests.stream().map(request -> request.host().isEmpty() ? "its address" : request.host()).toList());
    }
}
