package io.lazuli.node;

import java.security.Security;

/**
 * For how long the JDK and Pekko remember answers of DNS. A pod comes back under its name with another address, and their
 * defaults of 30 s and 10 s would keep it out of the cloud for so long.
 */
final class NameCache {
    private static final String FOUND_SECONDS = "2";
    private static final String NOT_FOUND_SECONDS = "1";

    private NameCache() {}

    /** Has an effect only before the first look-up. The JDK's system properties choose other times. */
    static void shorten() {
        Security.setProperty("networkaddress.cache.ttl", System.getProperty("sun.net.inetaddr.ttl", FOUND_SECONDS));
        Security.setProperty(
                "networkaddress.cache.negative.ttl", System.getProperty("sun.net.inetaddr.negative.ttl", NOT_FOUND_SECONDS));
    }
}
