package io.lazuli.identity.web;

import io.lazuli.api.ApiException;
import io.lazuli.identity.directory.Fact.Client;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.StoredName;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.token.Session;
import io.lazuli.kernel.Clock;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The device flow of RFC 8628. A request is a ticket under the code that the person types. It blocks. */
record DeviceCodes(Tickets tickets, Randoms randoms, Clock clock) {

    static final String PATH = "/device";

    private static final long LIFETIME_SECONDS = 600;
    private static final int POLL_SECONDS = 2;
    /** Without vowels, so that no word results. */
    private static final String LETTERS = "BCDFGHJKLMNPQRSTVWXZ";
    private static final int CODE_LENGTH = 8;

    /**
     * @param address from which the device has asked
     * @param session of the person who has agreed; null until then
     */
    @StoredName("Device")
    record Device(String clientId, Scopes scopes, String secretDigest, String address, Session session, boolean denied,
            long expiresAtMillis) implements Tickets.Ticket {}

    Map<String, Object> begin(Client client, Scopes scopes, String clientAddress, String url) {
        String code = randoms.generator().ints(CODE_LENGTH, 0, LETTERS.length()).mapToObj(at -> LETTERS.substring(at, at + 1))
                .collect(Collectors.joining());
        String secret = randoms.secret();
        if (!tickets.add(Device.class, code, new Device(client.id(), scopes, Randoms.digest(secret), clientAddress, null, false,
                clock.epochMillis() + TimeUnit.SECONDS.toMillis(LIFETIME_SECONDS)))) {
            throw ApiException.busy("another device has drawn the same code");
        }
        return Map.of("device_code", code + "." + secret, "user_code", shown(code), "verification_uri", url + PATH,
                "verification_uri_complete", url + PATH + "?code=" + shown(code), "expires_in", LIFETIME_SECONDS,
                "interval", POLL_SECONDS, "message", "To sign in, open " + url + PATH + " and enter the code " + shown(code));
    }

    static String shown(String code) {
        return code.substring(0, CODE_LENGTH / 2) + "-" + code.substring(CODE_LENGTH / 2);
    }

    static String normal(String typed) {
        return Normalizer.normalize(typed, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
    }

    Optional<Device> waiting(String code) {
        return tickets.get(Device.class, code).filter(DeviceCodes::waits);
    }

    /** @param session empty to deny. Returns false if the device does not wait any more */
    boolean decide(String code, Optional<Session> session) {
        return tickets.getAndUpdate(Device.class, code, known -> known.map(device -> !waits(device) ? device
                : new Device(device.clientId(), device.scopes(), device.secretDigest(), device.address(), session.orElse(null),
                        session.isEmpty(), device.expiresAtMillis()))).filter(DeviceCodes::waits).isPresent();
    }

    /** @throws OAuthException unless a person has agreed, and this is the first to ask since */
    Consent redeem(Client client, String deviceCode) {
        String[] parts = (deviceCode + ".").split("\\.", 3);
        Supplier<OAuthException> gone = () -> new OAuthException(400, "expired_token", "this code has expired or was used");
        Device device = tickets.get(Device.class, parts[0]).filter(known -> known.clientId().equals(client.id())
                && Randoms.same(known.secretDigest(), Randoms.digest(parts[1]))).orElseThrow(gone);
        if (device.denied()) {
            throw new OAuthException(400, "access_denied", "the sign-in was declined");
        }
        if (waits(device)) {
            throw new OAuthException(400, "authorization_pending", "nobody has entered the code yet");
        }
        return new Consent(client.id(), tickets.take(Device.class, parts[0]).orElseThrow(gone).session(), device.scopes(), "");
    }

    private static boolean waits(Device device) {
        return device.session() == null && !device.denied();
    }
}
