package io.lazuli.image.pull;

import io.lazuli.net.certificate.Pem;
import io.lazuli.net.client.FixedAddressCall;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.service.network.ProjectEgress;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the requests of one pull. Each goes to a server that the owner has listed, or that the project may reach. Blocks. */
record RegistryHttp(OutsideClient client, ProjectEgress egress, String project, RegistryList listed, PullLimits limits) {

    private static final Logger LOG = LoggerFactory.getLogger(RegistryHttp.class);
    private static final Set<Integer> TEMPORARY = Set.of(408, 429, 500, 502, 503, 504);
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final int MAX_ADDRESSES_OF_FAMILY = 2;

    /** @param url the last one of the redirects */
    record Response(URI url, FixedAddressCall call) {}

    /** @param authorizations each goes only to its own origin */
    Response get(URI first, Map<String, String> headers, Map<HttpOrigin, String> authorizations) throws IOException {
        URI url = first;
        for (int redirects = 0; redirects <= PullLimits.MAX_REDIRECTS; redirects++) {
            HttpOrigin origin = HttpOrigin.of(url);
            Map<String, String> all = new HashMap<>(headers);
            Optional.ofNullable(authorizations.get(origin)).ifPresent(value -> all.put("Authorization", value));
            FixedAddressCall call = send(url, all, Optional.empty());
            if (!REDIRECTS.contains(call.status())) {
                return new Response(url, call);
            }
            call.close();
            url = HttpOrigin.resolve(url, call.header("Location"))
                    .orElseThrow(() -> new RegistryException(origin + " redirects to no valid URL"));
        }
        throw new RegistryException(HttpOrigin.of(first) + " redirects more than " + PullLimits.MAX_REDIRECTS + " times");
    }

    /** It follows no redirect, because the form has credentials. */
    FixedAddressCall post(URI url, String form) throws IOException {
        return send(url, Map.of("Content-Type", "application/x-www-form-urlencoded"), Optional.of(form));
    }

    /** Messages name only the origin, because the rest of a URL may be signed. */
    private FixedAddressCall send(URI url, Map<String, String> headers, Optional<String> body) throws IOException {
        for (int attempt = 1; ; attempt++) {
            long pauseMillis = limits.retries().delayMillis(attempt);
            try {
                FixedAddressCall call = sendOnce(url, headers, body);
                long askedSeconds =
                        call.header("Retry-After").matches("[0-9]{1,12}") ? Long.parseLong(call.header("Retry-After")) : 0;
                if (!TEMPORARY.contains(call.status()) || attempt == PullLimits.MAX_ATTEMPTS
                        || askedSeconds > PullLimits.MAX_RETRY_AFTER_SECONDS) {
                    return call;
                }
                call.close();
                pauseMillis = Math.max(pauseMillis, TimeUnit.SECONDS.toMillis(askedSeconds));
            } catch (RegistryException | InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                RegistryException explained = RegistryErrors.unreachable(HttpOrigin.of(url), e);
                if (attempt == PullLimits.MAX_ATTEMPTS || RegistryErrors.isLasting(e)) {
                    throw explained;
                }
                LOG.debug("A request is repeated: {}", explained.getMessage());
            }
            PullLimits.pause(pauseMillis);
        }
    }

    private FixedAddressCall sendOnce(URI url, Map<String, String> headers, Optional<String> body) throws IOException {
        HttpOrigin origin = HttpOrigin.of(url);
        String ca = listed.at(origin).map(entry -> entry.options().ca()).orElse("");
        List<X509Certificate> roots = ca.isEmpty() ? List.of() : Pem.parse(ca);
        Map<String, String> all = new HashMap<>(headers);
        all.put("User-Agent", "lazuli");
        List<SocketException> failures = new ArrayList<>();
        for (InetSocketAddress address : firstOfEachFamily(allowedAddresses(origin))) {
            try {
                return FixedAddressCall.send(
                        client, new FixedAddressCall.Request(url, address, all, body, roots, limits.idleTimeout()));
            } catch (SocketException e) {
                failures.add(e);
            }
        }
        throw failures.getFirst();
    }

    private static List<InetSocketAddress> firstOfEachFamily(List<InetSocketAddress> addresses) {
        return Stream.of(Inet4Address.class, Inet6Address.class).flatMap(family -> addresses.stream()
                .filter(address -> family.isInstance(address.getAddress())).limit(MAX_ADDRESSES_OF_FAMILY)).toList();
    }

    private List<InetSocketAddress> allowedAddresses(HttpOrigin origin) throws IOException {
        if (listed.at(origin).isPresent()) {
            return Stream.of(InetAddress.getAllByName(origin.host()))
                    .map(one -> new InetSocketAddress(one, origin.port())).toList();
        }
        if (origin.plain()) {
            throw new RegistryException(
                    "the pull leads to " + origin + " over plain HTTP" + RegistryErrors.listing(origin, " --http"));
        }
        try {
            return egress.resolve(project, origin.host(), origin.port());
        } catch (ProjectEgress.RefusedException e) {
            throw new RegistryException(e.getMessage() + RegistryErrors.listing(origin, "") + ", and --http if it has no TLS");
        }
    }
}
