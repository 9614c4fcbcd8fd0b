package io.lazuli.network.rules;

import io.lazuli.kernel.AddressRange;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * How a node divides {@code lazuli.network.range}. None of these addresses is seen outside of its router and sandboxes.
 *
 * @param ipv6 whether sandboxes have IPv6 beyond their loopback
 */
public record AddressPlan(AddressRange range, boolean ipv6) {

    public static final int HOST_BITS = 14;
    public static final int MAX_SANDBOXES = 4_096;
    /** For each project. */
    public static final int MAX_NAMES = 8_192;
    public static final String UPLINK_DEVICE = "tap0";
    /** Of the router's listener for all that the node serves. */
    public static final int LISTENER_PORT = 1_053;
    public static final int DNS_PORT = 53;
    /** Docker's name server, which the configuration of many images names. */
    public static final InetAddress DOCKER_DNS = AddressRange.address("127.0.0.11").orElseThrow();
    public static final AddressRange RANGE_6 = AddressRange.parse("fd6c:617a:756c::/64").orElseThrow();

    private static final AddressRange RESERVED = AddressRange.parse("240.0.0.0/4").orElseThrow();
    private static final int ROUTER = 257;
    private static final int CALLER = 258;
    private static final int PROBE = 259;
    private static final int FIRST_SANDBOX = 4_096;
    private static final int FIRST_NAME = 8_192;

    /** The network between the router and slirp4netns, in CIDR notation. */
    public String uplink() {
        return range.addressAt(0).getHostAddress() + "/24";
    }

    /** Of the router and name server of all sandboxes. */
    public InetAddress router() {
        return range.addressAt(ROUTER);
    }

    public InetAddress router6() {
        return RANGE_6.addressAt(ROUTER);
    }

    /** From where connections to declared ports come. Servers trust their loopback and their own address. */
    public InetAddress caller() {
        return range.addressAt(CALLER);
    }

    /** From where their health checks come. A server that bans it for its empty connections still serves its clients. */
    public InetAddress probe() {
        return range.addressAt(PROBE);
    }

    public InetAddress sandbox(int number) {
        return range.addressAt(FIRST_SANDBOX + number);
    }

    public InetAddress sandbox6(int number) {
        return RANGE_6.addressAt(FIRST_SANDBOX + number);
    }

    /** Stands for a project in the node's limits for each address. It lies in {@code 240.0.0.0/4}, where no client is. */
    public static InetAddress ofProject(String project) {
        return RESERVED.addressAt(numberOf(project));
    }

    /** A hash of 28 bits. It is at least 2, because the packet marks 0 and 1 have other meanings. */
    static int numberOf(String project) {
        long hash = UUID.nameUUIDFromBytes(project.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
        return 2 + Math.floorMod(hash, (1 << RESERVED.hostBits()) - 2);
    }

    /** The router's end of the link to a sandbox. */
    static String device(int number) {
        return "s" + number;
    }

    public InetAddress name(int slot) {
        return range.addressAt(FIRST_NAME + slot);
    }

    /** The addresses of all private names. */
    public AddressRange names() {
        return AddressRange.parse(name(0).getHostAddress() + "/" + (Integer.SIZE - HOST_BITS + 1)).orElseThrow();
    }
}
