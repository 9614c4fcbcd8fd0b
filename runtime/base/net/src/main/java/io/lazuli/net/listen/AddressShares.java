package io.lazuli.net.listen;

import io.lazuli.kernel.AddressRange;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A limited number of places, such as connections. While three quarters are taken, an address that has a sixteenth gets no
 * more. So one client can use most of a port, and cannot keep the others out. Any thread.
 */
public final class AddressShares {

    private static final int RESERVED_PART = 4;
    private static final int SHARE_PART = 16;
    /** One client of IPv6 has a whole network of this many bytes. */
    private static final int NETWORK_BYTES = 8;

    private final List<AddressRange> proxies;
    private final Map<Object, Integer> takenByClient = new HashMap<>();
    private int maxPlaces;
    private int taken;

    /** @param proxies speak for many clients, so they have no share to keep to */
    public AddressShares(int maxPlaces, List<AddressRange> proxies) {
        this.maxPlaces = maxPlaces;
        this.proxies = proxies;
    }

    /** What counts as one client. */
    public static String clientOf(InetAddress address) {
        return address instanceof Inet6Address
                ? HexFormat.of().formatHex(address.getAddress(), 0, NETWORK_BYTES) : address.getHostAddress();
    }

    /** The same without formatting an IPv4 address, because each stream of HTTP/2 takes a place. */
    private static Object keyOf(InetAddress address) {
        return address instanceof Inet6Address ? clientOf(address) : address;
    }

    /** Places that are taken stay so. */
    synchronized void resize(int places) {
        maxPlaces = places;
    }

    public boolean tryAcquire(InetAddress address) {
        return tryAcquire(address, 1, this::isProxy);
    }

    synchronized boolean tryAcquire(InetAddress address, int places, Predicate<InetAddress> isProxy) {
        Object client = keyOf(address);
        boolean hasShare = takenByClient.getOrDefault(client, 0) >= Math.max(1, maxPlaces / SHARE_PART);
        if (taken > maxPlaces - places || (isNearlyFull() && hasShare && !isProxy.test(address))) {
            return false;
        }
        taken += places;
        takenByClient.merge(client, places, Integer::sum);
        return true;
    }

    public void release(InetAddress address) {
        release(address, 1);
    }

    synchronized void release(InetAddress address, int places) {
        taken -= places;
        takenByClient.compute(keyOf(address), (client, count) -> count == places ? null : count - places);
    }

    public synchronized boolean isNearlyFull() {
        return isNearlyFull(taken, maxPlaces);
    }

    /** The same rule for places that are counted elsewhere. */
    public static boolean isNearlyFull(int taken, int maxPlaces) {
        return taken >= maxPlaces - maxPlaces / RESERVED_PART;
    }

    boolean isProxy(InetAddress address) {
        return SandboxClients.isTrustedProxy(address, proxies);
    }
}
