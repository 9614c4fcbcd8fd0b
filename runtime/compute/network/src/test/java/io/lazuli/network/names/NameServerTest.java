package io.lazuli.network.names;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.PrivateName;
import io.lazuli.kernel.AddressRange;
import io.lazuli.network.rules.AddressPlan;
import io.lazuli.testsupport.TestSeed;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.handler.codec.dns.DatagramDnsQuery;
import io.netty.handler.codec.dns.DatagramDnsQueryEncoder;
import io.netty.handler.codec.dns.DatagramDnsResponseDecoder;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Netty's codec writes the queries and reads the answers, so that no mistake is made on both sides. */
class NameServerTest {

    private static final Supplier<Optional<Runnable>> SOCKETS = () -> Optional.of(() -> { });

    private static final InetSocketAddress ANYWHERE = new InetSocketAddress(NetUtil.LOCALHOST4, 1);

    private final Random random = new Random(TestSeed.get());

    @Test
    void anyNameGetsTheAddressesOfTheTypeAskedFor() {
        for (int round = 0; round < 300; round++) {
            String name = Stream.generate(() -> "aZ-9".repeat(16).substring(0, 1 + random.nextInt(61)))
                    .limit(1 + random.nextInt(4)).collect(Collectors.joining("."));
            NameServer server = new NameServer(asked -> asked.equals(name.toLowerCase(Locale.ROOT))
                    ? new Resolution.Found(List.of(NetUtil.LOCALHOST4)) : Resolution.Other.UNKNOWN, List::of, SOCKETS);

            DnsResponse answer = ask(server, query(round, name, DnsRecordType.A));
            assertEquals(round, answer.id());
            assertEquals(name + ".", answer.recordAt(DnsSection.ANSWER).name());
            assertArrayEquals(NetUtil.LOCALHOST4.getAddress(),
                    ByteBufUtil.getBytes(answer.<DnsRawRecord>recordAt(DnsSection.ANSWER).content()));

            DnsResponse empty = ask(server, query(round, name, DnsRecordType.AAAA));
            assertEquals(List.of(DnsResponseCode.NOERROR, 0), List.of(empty.code(), empty.count(DnsSection.ANSWER)));
            assertEquals(DnsResponseCode.NXDOMAIN, ask(server, query(round, "x." + name, DnsRecordType.A)).code());
        }
    }

    @Test
    void aDamagedQueryIsAnsweredOrDropped() {
        byte[] whole = query(1, "redis.shop.internal", DnsRecordType.A);
        for (int round = 0; round < 20_000; round++) {
            byte[] damaged = Arrays.copyOf(whole, 1 + random.nextInt(400));
            damaged[random.nextInt(Math.min(whole.length, damaged.length))] = (byte) random.nextInt();
            Question.parse(damaged).ifPresent(question -> assertTrue(question.error(2).length <= damaged.length));
        }
    }

    @Test
    void anotherNameGoesToTheNextServerIfOneFails() throws IOException {
        byte[] query = query(7, "example.org", DnsRecordType.A);
        Question question = Question.parse(query).orElseThrow();
        try (DatagramSocket failing = answering(question.error(Question.SERVER_FAILURE));
                DatagramSocket knowing = answering(question.answer(List.of(NetUtil.LOCALHOST4)))) {
            NameServer server = new NameServer(name -> Resolution.Other.FORWARDED,
                    () -> Stream.of(failing, knowing).map(socket -> (InetSocketAddress) socket.getLocalSocketAddress()).toList(),
                    SOCKETS);
            assertEquals(DnsResponseCode.SERVFAIL, ask(server, query(6, "example.org", DnsRecordType.AXFR)).code());
            assertEquals(1, ask(server, query).count(DnsSection.ANSWER));
        }
        assertEquals(DnsResponseCode.SERVFAIL,
                ask(new NameServer(name -> Resolution.Other.FORWARDED, List::of, SOCKETS), query).code());
    }

    @Test
    void aSandboxSearchesItsDeploymentAndThenAsTheMachineDoes() {
        ResolverFile file = ResolverFile.parse(
                "# x\r\ndomain old\nsearch a.example\tb.example ; y\nnameserver\nnameserver ::1\nnameserver x\noptions ndots:5");
        assertEquals(List.of(new InetSocketAddress(NetUtil.LOCALHOST6, 53)), file.servers());
        assertEquals("nameserver 127.0.0.1\nsearch shop.internal a.example b.example\noptions ndots:5\n",
                file.inside(NetUtil.LOCALHOST4, "shop"));
    }

    @Test
    void aNameKeepsItsAddressWhileItsRoleExists() {
        AddressPlan plan = new AddressPlan(AddressRange.parse("10.0.64.0/18").orElseThrow(), false);
        NameTable table = new NameTable(plan);
        PrivateName kept = PrivateName.parse("redis", "shop").orElseThrow();
        InetAddress address = table.addressOf(kept).orElseThrow();
        for (int index = 1; index < AddressPlan.MAX_NAMES / 2; index++) {
            PrivateName name = new PrivateName("d" + random.nextInt(100), "web", OptionalInt.of(index));
            assertEquals(Optional.of(name), PrivateName.parse(name.toString(), "shop"));
            assertEquals(Optional.of(name), table.addressOf(name).filter(plan.names()::contains).flatMap(table::nameAt));
        }
        PrivateName late = PrivateName.parse("late", "shop").orElseThrow();
        assertEquals(Optional.empty(), table.addressOf(late));

        table.makeRoom(kept::equals);
        assertNotEquals(address, table.addressOf(late).orElseThrow());
        assertEquals(Optional.of(address), table.addressOf(kept));
    }

    private static DatagramSocket answering(byte[] answer) throws IOException {
        DatagramSocket socket = new DatagramSocket(0, NetUtil.LOCALHOST4);
        Thread.startVirtualThread(() -> assertDoesNotThrow(() -> {
            var packet = new java.net.DatagramPacket(new byte[1], 1);
            socket.receive(packet);
            packet.setData(answer);
            socket.send(packet);
        }));
        return socket;
    }

    private static byte[] query(int id, String name, DnsRecordType type) {
        EmbeddedChannel codec = new EmbeddedChannel(new DatagramDnsQueryEncoder());
        codec.writeOutbound(
                new DatagramDnsQuery(null, ANYWHERE, id).setRecord(DnsSection.QUESTION, new DefaultDnsQuestion(name, type)));
        DatagramPacket packet = codec.readOutbound();
        byte[] bytes = ByteBufUtil.getBytes(packet.content());
        packet.release();
        return bytes;
    }

    private static DnsResponse ask(NameServer server, byte[] query) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        server.answer(query, false, answer::complete);
        EmbeddedChannel codec = new EmbeddedChannel(new DatagramDnsResponseDecoder());
        codec.writeInbound(new DatagramPacket(Unpooled.wrappedBuffer(answer.join()), ANYWHERE));
        return codec.readInbound();
    }
}
