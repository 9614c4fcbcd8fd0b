package io.lazuli.net.listen;

import io.lazuli.kernel.AddressRange;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Tells the calls of sandboxes from those of the machine's own programs. A node passes the former on to its ports from a marked
 * part of the loopback range. Every port sees that part as a reserved range, which is neither loopback nor a trusted proxy.
 * Another program that takes such an address only loses trust.
 */
public final class SandboxClients {

    private static final AddressRange MARKED = AddressRange.parse("127.176.64.0/18").orElseThrow();
    private static final AddressRange SHOWN = AddressRange.parse("240.176.64.0/18").orElseThrow();
    private static final int NUMBER_MASK = (1 << SHOWN.hostBits()) - 1;

    private SandboxClients() {}

    /** The address from which a node calls for the sandbox with this number, which is below 16,384. */
    public static InetAddress sourceOf(int number) {
        return MARKED.addressAt(number);
    }

    /** The address that ports see for the same sandbox. */
    public static InetAddress shownOf(int number) {
        return SHOWN.addressAt(number);
    }

    /** Returns any other client's address as it is. */
    public static InetAddress shown(InetAddress client) {
        return MARKED.contains(client) ? shownOf(ByteBuffer.wrap(client.getAddress()).getInt() & NUMBER_MASK) : client;
    }

    /** Takes an address in either form. */
    public static boolean isSandbox(InetAddress client) {
        return SHOWN.contains(shown(client));
    }

    /** A sandbox never is, whatever the ranges cover. */
    public static boolean isTrustedProxy(InetAddress client, List<AddressRange> proxies) {
        return proxies.stream().anyMatch(range -> range.contains(client)) && !isSandbox(client);
    }
}
