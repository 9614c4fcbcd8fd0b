package io.lazuli.fabric.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.AddressRange;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.PortRange;
import io.lazuli.testsupport.TestSeed;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Rules are stored as text, so the text must mean what the rule meant. */
class DestinationTest {

    private static final int CASES = 2_000;

    private final Random random = new Random(TestSeed.get());

    @Test
    void everyTextReadsAsWhatWasWritten() throws UnknownHostException {
        for (int i = 0; i < CASES; i++) {
            Destination destination = new Destination(addresses(), ports());
            assertEquals(Optional.of(destination.addresses()), AddressRange.parse(destination.addresses().text()));
            assertEquals(Optional.of(destination.ports()), PortRange.parse(destination.ports().toString()));
            assertEquals(Optional.of(destination), Destination.parse(destination.toString()));
        }
    }

    @Test
    void aDamagedTextIsRefusedOrCanBeStored() throws UnknownHostException {
        String signs = "0189af:./-[] ,%";
        for (int i = 0; i < CASES; i++) {
            StringBuilder text = new StringBuilder(new Destination(addresses(), ports()).toString());
            text.setCharAt(random.nextInt(text.length()), signs.charAt(random.nextInt(signs.length())));
            Optional<Destination> read = Destination.parse(text.toString());
            assertEquals(read, read.map(Destination::toString).flatMap(Destination::parse), text::toString);
        }
    }

    @Test
    void twoRangesOverlapIfOneHasTheStartOfTheOther() throws UnknownHostException {
        for (int i = 0; i < CASES; i++) {
            AddressRange one = addresses();
            AddressRange other = addresses();
            assertEquals(one.contains(other.addressAt(0)) || other.contains(one.addressAt(0)), one.overlaps(other));
            PortRange some = ports();
            PortRange others = ports();
            assertEquals(some.contains(others.first()) || others.contains(some.first()), some.overlaps(others));
        }
    }

    @Test
    void theUsualFormsStayAsTheyAre() {
        for (String text : List.of("::/0", "::1", "0.0.0.0/0:443", "[2001:db8::/32]:80-89", "2001:0:0:1::/64", "1::2:0:0:3:4")) {
            assertEquals(text, Destination.parse(text).orElseThrow().toString());
        }
    }

    /** Most have runs of zeros. */
    private AddressRange addresses() throws UnknownHostException {
        ByteBuffer bytes = ByteBuffer.allocate(random.nextBoolean() ? 4 : 16);
        while (bytes.hasRemaining()) {
            bytes.putShort((short) (random.nextBoolean() ? 0 : random.nextInt() >> random.nextInt(Integer.SIZE)));
        }
        InetAddress address = InetAddress.getByAddress(bytes.array());
        String length = random.nextBoolean() ? "" : "/" + random.nextInt(Byte.SIZE * address.getAddress().length + 1);
        return AddressRange.parse(address.getHostAddress() + length).orElseThrow();
    }

    private PortRange ports() {
        int end = PortRange.ALL.last() + 1;
        int first = random.nextInt(1, end);
        return List.of(PortRange.ALL, new PortRange(first, first), new PortRange(first, random.nextInt(first, end)))
                .get(random.nextInt(3));
    }
}
