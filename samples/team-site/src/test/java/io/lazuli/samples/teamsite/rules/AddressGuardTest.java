package io.lazuli.samples.teamsite.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The guard is a pure function, so nothing here connects or looks up a name. */
class AddressGuardTest {

    private static final AddressGuard STRICT = new AddressGuard("");
    private static final List<String> INNER = List.of("0.0.0.0", "10.0.0.0", "10.255.255.255", "100.64.0.0", "100.127.255.255",
            "127.0.0.1", "127.255.0.2", "169.254.0.1", "169.254.255.255", "172.16.0.0", "172.31.255.255", "192.168.1.1",
            "224.0.0.1", "239.255.255.250", "255.255.255.255");
    private static final List<String> OUTER = List.of("9.255.255.255", "11.0.0.0", "100.63.255.255", "100.128.0.0", "128.0.0.0",
            "169.253.255.255", "172.15.255.255", "172.32.0.0", "192.169.0.0", "223.255.255.255");

    private static InetAddress address(String literal) {
        return Network.parse(literal).orElseThrow().base();
    }

    private static boolean allows(AddressGuard guard, String literal, int port) {
        return guard.allows("example.org", address(literal), port, List.of());
    }

    /** The address itself, and its mapped, NAT64 and 6to4 forms. */
    private static List<InetAddress> forms(String literal) throws UnknownHostException {
        String hex = HexFormat.of().formatHex(address(literal).getAddress());
        return List.of(address(literal),
                Inet6Address.getByAddress(null, HexFormat.of().parseHex("00000000000000000000ffff" + hex), 0),
                address("64:ff9b::" + literal), address("2002:" + hex.substring(0, 4) + ":" + hex.substring(4) + "::1"));
    }

    @Test
    void onlyPublicAddressesPassInEachOfTheirForms() throws UnknownHostException {
        for (String literal : Stream.concat(INNER.stream(), OUTER.stream()).toList()) {
            for (InetAddress form : forms(literal)) {
                assertEquals(OUTER.contains(literal), STRICT.allows("example.org", form, 443, List.of()), form.toString());
            }
        }
        for (String literal : List.of("::", "::1", "::10.0.0.1", "fe80::1", "fec0::1", "fc00::1", "fd12:3456::1", "ff02::1",
                "64:ff9b:1::a00:1", "2001::a00:1")) {
            assertFalse(allows(STRICT, literal, 443), literal);
        }
        assertTrue(allows(STRICT, "2a00:1::1", 443));
    }

    @Test
    void theMachinesOwnPublicAddressesAreRefusedUnlessListed() throws UnknownHostException {
        List<InetAddress> own = List.of(address("11.0.0.7"), address("2a00:1::7"));
        for (InetAddress form : forms("11.0.0.7")) {
            assertFalse(STRICT.allows("example.org", form, 443, own), form.toString());
        }
        assertFalse(STRICT.allows("example.org", own.getLast(), 443, own));
        assertTrue(new AddressGuard("11.0.0.7").allows("example.org", own.getFirst(), 443, own));
    }

    @Test
    void theSettingListsNamesAddressesAndRangesWithOrWithoutAPort() {
        AddressGuard guard = new AddressGuard(" 10.1.0.0/16, 192.168.0.5:8080\n[fd00::/8]:81 ::1,ERP.office:443 ");
        assertTrue(allows(guard, "10.1.255.255", 1));
        assertFalse(allows(guard, "10.2.0.0", 1));
        assertTrue(allows(guard, "192.168.0.5", 8080));
        assertFalse(allows(guard, "192.168.0.5", 80));
        assertTrue(allows(guard, "fd12::1", 81));
        assertFalse(allows(guard, "fd12::1", 80));
        assertTrue(allows(guard, "::1", 80));
        assertTrue(guard.allows("erp.Office", address("172.16.0.1"), 443, List.of()));
        assertFalse(guard.allows("erp.office", address("172.16.0.1"), 80, List.of()));
        assertFalse(guard.allows("erp.office.example.org", address("172.16.0.1"), 443, List.of()));
    }

    @Test
    void aSettingThatCannotBeReadNamesItsFault() {
        for (String entry : List.of("*", "http://erp", "10.0.0.0/33", "10.0.0", "300.0.0.1", "erp:0", "erp:70000", "1::2::3")) {
            String message = assertThrows(IllegalArgumentException.class, () -> new AddressGuard(entry), entry).getMessage();
            assertTrue(message.contains("'" + entry + "'"), message);
        }
    }
}
