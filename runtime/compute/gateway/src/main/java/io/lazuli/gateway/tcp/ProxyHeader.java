package io.lazuli.gateway.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.NetUtil;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** The header of the PROXY protocol, which tells a server the addresses of its client's connection. */
final class ProxyHeader {

    private static final byte[] SIGNATURE = "\r\n\r\n\0\r\nQUIT\n".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION_2_PROXY = 0x21;
    private static final int TCP_4 = 0x11;
    private static final int TCP_6 = 0x21;

    private ProxyHeader() {}

    /** It is empty for version 0. Both addresses are of one family. */
    static ByteBuf of(int version, InetSocketAddress client, InetSocketAddress server) {
        boolean ipv4 = client.getAddress() instanceof Inet4Address;
        byte[] source = client.getAddress().getAddress();
        return switch (version) {
            case 0 -> Unpooled.EMPTY_BUFFER;
            case 1 -> Unpooled.copiedBuffer("PROXY " + (ipv4 ? "TCP4 " : "TCP6 ") + NetUtil.toAddressString(client.getAddress())
                    + " " + NetUtil.toAddressString(server.getAddress()) + " " + client.getPort() + " " + server.getPort()
                    + "\r\n", StandardCharsets.US_ASCII);
            case 2 -> Unpooled.buffer().writeBytes(SIGNATURE).writeByte(VERSION_2_PROXY).writeByte(ipv4 ? TCP_4 : TCP_6)
                    .writeShort(2 * (source.length + Short.BYTES)).writeBytes(source).writeBytes(server.getAddress().getAddress())
                    .writeShort(client.getPort()).writeShort(server.getPort());
            default -> throw new IllegalArgumentException("the PROXY protocol has no version " + version);
        };
    }
}
