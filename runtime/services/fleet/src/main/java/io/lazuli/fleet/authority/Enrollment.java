package io.lazuli.fleet.authority;

import java.util.List;
import java.util.stream.Stream;

/**
 * A node that has a certificate of the cloud's CA.
 *
 * @param serials of its certificates, the newest last
 * @param started false while it is admitted but has never run
 * @param problem why it cannot take new keys; empty if it can
 */
record Enrollment(String publicKey, List<String> serials, boolean started, String version, String problem) {

    static final int MAX_SERIALS = 64;

    /** This, with the serial numbers of an earlier enrollment too. */
    Enrollment after(Enrollment earlier) {
        List<String> all = Stream.concat(earlier.serials.stream(), serials.stream()).distinct().toList();
        return new Enrollment(publicKey, all.subList(Math.max(0, all.size() - MAX_SERIALS), all.size()),
                started || earlier.started, version, problem);
    }
}
