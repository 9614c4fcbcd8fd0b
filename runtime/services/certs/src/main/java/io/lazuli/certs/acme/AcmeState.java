package io.lazuli.certs.acme;

import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.net.certificate.Certificates;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the cloud knows of its orders. All times are since 1970. Pure.
 *
 * @param runner of the order that is under way; empty if there is none
 */
record AcmeState(Account account, String runner, long leaseEndMillis, Map<String, Host> hosts) {

    /** So that the state fits into one document, with the longest names and errors, and with the cloud's own names. */
    static final int MAX_HOSTS = 1_000;
    static final long LEASE_MILLIS = Duration.ofMinutes(2).toMillis();
    static final long WRONG_DNS_PAUSE_MILLIS = Duration.ofHours(1).toMillis();

    private static final int MAX_ERROR_CHARS = 300;
    private static final int RENEW_WHEN_PART_IS_LEFT = 3;

    /**
     * One key serves with every server.
     *
     * @param publicKey and {@code privateKey} in Base64. The private key is stored sealed
     */
    record Account(String publicKey, String privateKey, String thumbprint, long madeAtMillis) {

        Account withPrivateKey(String other) {
            return new Account(publicKey, other, thumbprint, madeAtMillis);
        }

        @Override
        public String toString() {
            return "Account[" + thumbprint + "]";
        }
    }

    /**
     * @param serial of its certificate; empty while it has none
     * @param server the directory that was asked last, at {@code askedMillis}
     * @param error of the last order; empty if that has succeeded
     * @param wrongDns whether the last order has failed while DNS looked wrong, so that a right record ends the pause. Older
     *     nodes drop it, and then the pause runs out
     */
    record Host(String serial, long endMillis, String server, long askedMillis, long dueMillis, int failures, String error,
            boolean wrongDns) {

        static final Host NEW = new Host("", 0, "", 0, 0, 0, "", false);
    }

    /** Whether a CA can check that name. */
    static boolean isOrderable(String host) {
        return !host.equals("localhost") && !host.endsWith(".localhost") && AddressRange.address(host).isEmpty();
    }

    /**
     * The order counts as failed until it has ended. So a node that dies of it again and again does not flood the server.
     * When DNS has turned right, the failures before count as one.
     */
    AcmeState begun(String run, String host, String server, boolean wrongDns, Backoff retries, long nowMillis) {
        Host before = of(host);
        int failures = (!before.server().equals(server) ? 0 : before.wrongDns() && !wrongDns ? 1 : before.failures()) + 1;
        return with(run, nowMillis + LEASE_MILLIS, host, new Host(before.serial(), before.endMillis(), server, nowMillis,
                nowMillis + pauseMillis(failures, wrongDns, retries), failures, before.error(), wrongDns));
    }

    private static long pauseMillis(int failures, boolean wrongDns, Backoff retries) {
        return Math.max(retries.delayMillis(Math.max(1, failures)), wrongDns ? WRONG_DNS_PAUSE_MILLIS : 0);
    }

    AcmeState renewed(String run, long nowMillis) {
        return runner.equals(run) ? new AcmeState(account, run, nowMillis + LEASE_MILLIS, hosts) : this;
    }

    /** @param retryAfterMillis when the server wants to be asked again; 0 if it has not said */
    AcmeState failed(String run, String host, String error, long retryAfterMillis, Backoff retries, long nowMillis) {
        Host before = of(host);
        long dueMillis = Math.max(retryAfterMillis, nowMillis + pauseMillis(before.failures(), before.wrongDns(), retries));
        String shown = error.replaceAll("[^ -~]", " ").replace('"', '\'').replace('\\', '/');
        return !runner.equals(run) ? this : with("", 0, host, new Host(before.serial(), before.endMillis(), before.server(),
                nowMillis, dueMillis, before.failures(), shown.substring(0, Math.min(shown.length(), MAX_ERROR_CHARS)),
                before.wrongDns() && retryAfterMillis <= nowMillis));
    }

    /** A certificate counts also if its order has lost the lease. A server that backdates far gets no order at once. */
    AcmeState succeeded(String run, String host, String server, X509Certificate certificate, long nowMillis) {
        long endMillis = certificate.getNotAfter().toInstant().toEpochMilli();
        long beginMillis = Math.max(certificate.getNotBefore().toInstant().toEpochMilli(), nowMillis);
        Host served = new Host(Certificates.serial(certificate), endMillis, server, nowMillis,
                endMillis - (endMillis - beginMillis) / RENEW_WHEN_PART_IS_LEFT, 0, "", false);
        return runner.equals(run) ? with("", 0, host, served) : with(runner, leaseEndMillis, host, served);
    }

    /** Hosts that nobody routes, once their certificates have ended and their pauses are over. */
    Set<String> obsolete(Set<String> wanted, long nowMillis) {
        return hosts.keySet().stream()
                .filter(host -> !wanted.contains(host) && Math.max(of(host).endMillis(), of(host).dueMillis()) < nowMillis)
                .collect(Collectors.toSet());
    }

    AcmeState without(Set<String> gone) {
        Map<String, Host> rest = new TreeMap<>(hosts);
        rest.keySet().removeAll(gone);
        return new AcmeState(account, runner, leaseEndMillis, rest);
    }

    AcmeState with(Account other) {
        return new AcmeState(other, runner, leaseEndMillis, hosts);
    }

    /** With another account, and with an order due for each host. The present certificates serve until then. */
    AcmeState afterTheft(Account fresh) {
        Map<String, Host> due = new TreeMap<>(hosts);
        due.replaceAll((name, host) ->
                new Host(host.serial(), host.endMillis(), host.server(), host.askedMillis(), 0, 0, "", false));
        return new AcmeState(fresh, runner, leaseEndMillis, due);
    }

    boolean isOrdering(long nowMillis) {
        return !runner.isEmpty() && nowMillis < leaseEndMillis;
    }

    boolean hasRoomFor(String host) {
        return hosts.containsKey(host) || hosts.size() < MAX_HOSTS;
    }

    Host of(String host) {
        return hosts.getOrDefault(host, Host.NEW);
    }

    private AcmeState with(String run, long endMillis, String host, Host entry) {
        Map<String, Host> all = new TreeMap<>(hosts);
        all.put(host, entry);
        return new AcmeState(account, run, endMillis, all);
    }
}
