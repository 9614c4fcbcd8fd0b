package io.lazuli.kernel;

import java.security.Security;

/**
 * For how long the JDK and Pekko remember answers of DNS. A pod comes back under its name with another address, and their
 * defaults of 30 s and 10 s would keep it out of the cloud for so long.
 */
public final class NameCache {
    /** Also for Vert.x, which has a resolver of its own. */
    public static final int FOUND_SECONDS = 2;
    private static final int NOT_FOUND_SECONDS = 1;

    private NameCache() {}

    /** Has an effect only before the first look-up. The JDK's system properties choose other times. */
    public static void shorten() {
        Security.setProperty("networkaddress.cache.ttl", Integer.getInteger("sun.net.inetaddr.ttl", FOUND_SECONDS).toString());
        Security.setProperty("networkaddress.cache.negative.ttl",
                Integer.getInteger("sun.net.inetaddr.negative.ttl", NOT_FOUND_SECONDS).toString());
    }
}
