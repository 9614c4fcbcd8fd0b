package io.lazuli.network;

import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.gateway.PrivateGateway.Target;
import io.lazuli.host.PrivateName;
import io.lazuli.net.listen.RefusalLog;
import io.lazuli.net.listen.SandboxClients;
import io.lazuli.net.relay.StreamEnd;
import io.lazuli.network.names.NameTable;
import io.lazuli.network.names.Resolution;
import io.lazuli.spec.web.Exposure;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Takes the connections and the queries that sandboxes send to their node. The packet filter has checked their source, so that
 * names the sandbox. A connection's local address is the destination that the code has asked for. No method blocks.
 */
@ChannelHandler.Sharable
final class Dispatcher extends ChannelInboundHandlerAdapter {

    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    /** With Netty's 64 KiB, a large blob would take four times as many system calls. */
    private static final AdaptiveRecvByteBufAllocator READ_SIZES =
            new AdaptiveRecvByteBufAllocator(2 << 10, 16 << 10, StreamEnd.SOCKET_BUFFER_BYTES);

    private final SandboxRouter router;
    private final Surroundings node;
    private final RefusalLog log = new RefusalLog("sandbox");
    private final Map<String, NameTable> namesByProject = new ConcurrentHashMap<>();

    Dispatcher(SandboxRouter router, Surroundings node) {
        this.router = router;
        this.node = node;
    }

    Resolution resolve(Caller caller, String text) {
        Optional<PrivateName> name = PrivateName.parse(text, caller.deployment())
                .filter(parsed -> ownerOf(caller, parsed).isPresent()).or(() -> byAlias(caller, text));
        if (name.isEmpty()) {
            return router.reach().resolveOther(caller, text);
        }
        return namesOf(caller).addressOf(name.get()).<Resolution>map(address -> new Resolution.Found(List.of(address)))
                .orElse(Resolution.Other.FAILED);
    }

    /** Resolvers ask with or without the search domain. */
    private Optional<PrivateName> byAlias(Caller caller, String text) {
        String domain = "." + PrivateName.domainOf(caller.deployment());
        String alias = text.endsWith(domain) ? text.substring(0, text.length() - domain.length()) : text;
        return node.gateway().get().roleOfAlias(caller.deployment(), alias)
                .map(role -> new PrivateName(caller.deployment(), role, OptionalInt.empty()))
                .filter(name -> ownerOf(caller, name).isPresent());
    }

    /** Forgets the names that none of these can use any more. */
    void pruneNames(List<Caller> callers) {
        namesByProject.keySet().retainAll(callers.stream().map(Caller::project).collect(Collectors.toSet()));
        callers.forEach(caller -> namesOf(caller).makeRoom(name -> ownerOf(caller, name).isPresent()));
    }

    private NameTable namesOf(Caller caller) {
        return namesByProject.computeIfAbsent(caller.project(), project -> new NameTable(router.plan));
    }

    /** The project of a role that the caller may know of. */
    private Optional<String> ownerOf(Caller caller, PrivateName name) {
        return node.gateway().get().find(caller, name.deployment(), name.role()).map(Exposure::project)
                .filter(owner -> router.reach().shows(caller, owner, name));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        SocketChannel channel = (SocketChannel) accepted;
        SandboxLink link = router.linkAt(channel.remoteAddress().getAddress()).orElse(null);
        if (link == null || link.connections.size() >= node.settings().maxConnections()) {
            refuse(channel, link == null ? "its sandbox has ended" : nameOf(link) + " has lazuli.network.max-connections");
        } else if (link.build) {
            toNode(channel, link);
        } else if (router.plan.names().contains(channel.localAddress().getAddress())) {
            toRole(channel, link);
        } else if (channel.localAddress().equals(node.gatewayAddress())) {
            track(channel, link, () -> true);
            node.gateway().get().accept(channel, link.caller);
        } else {
            toNode(channel, link);
        }
    }

    private void toRole(SocketChannel channel, SandboxLink link) {
        InetSocketAddress destination = channel.localAddress();
        namesOf(link.caller).nameAt(destination.getAddress()).flatMap(name -> ownerOf(link.caller, name)
                        .map(owner -> new Target(owner, name.deployment(), name.role(), name.index(), destination.getPort())))
                .filter(target -> router.reach().allows(link.caller, target)).ifPresentOrElse(target -> {
                    track(channel, link, () -> router.reach().allows(link.caller, target));
                    node.gateway().get().accept(channel, link.caller, target);
                }, () -> refuse(channel, nameOf(link) + " may reach no role at " + destination));
    }

    private void toNode(SocketChannel channel, SandboxLink link) {
        InetSocketAddress destination = channel.localAddress();
        boolean toNameServer = destination.getAddress().equals(router.plan.router());
        BooleanSupplier allowed = () -> toNameServer || link.served().contains(destination);
        if (!allowed.getAsBoolean()) {
            refuse(channel, nameOf(link) + " may reach no service at " + destination);
            return;
        }
        Optional<Runnable> release = router.sockets.tryAcquireForConnection(link.caller, router.reach());
        if (release.isEmpty()) {
            refuse(channel, "the node has too few file descriptors");
            return;
        }
        channel.closeFuture().addListener(closed -> release.get().run());
        track(channel, link, allowed);
        if (toNameServer) {
            link.nameServer.serve(channel);
            router.loops.register(channel);
        } else {
            EventLoop loop = router.loops.next();
            loop.execute(() -> toService(channel, link, loop));
        }
    }

    /** It runs on the loop, so neither channel reads before it has its handler. */
    private void toService(SocketChannel channel, SandboxLink link, EventLoop loop) {
        InetSocketAddress target = router.reach().targetOf(channel.localAddress(), link.services);
        InetAddress address = target.getAddress();
        boolean marked = address instanceof Inet4Address && router.reach().isOfThisMachine(address);
        new Bootstrap().group(loop).channel(EpollSocketChannel.class).disableResolver()
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .option(EpollChannelOption.IP_BIND_ADDRESS_NO_PORT, true).handler(new ChannelInboundHandlerAdapter())
                .connect(target, marked ? new InetSocketAddress(SandboxClients.sourceOf(link.number), 0) : null)
                .addListener((ChannelFuture connected) -> {
                    if (!connected.isSuccess()) {
                        refuse(channel, "its service is not there: " + connected.cause().getMessage());
                        return;
                    }
                    SocketChannel service = (SocketChannel) connected.channel();
                    if (router.reach().nodes().contains(address) && node.isTrustedProxy(service.localAddress().getAddress())) {
                        service.close();
                        refuse(channel, "the node at " + address + " would take this node's address for a trusted proxy");
                    } else {
                        loop.register(channel).addListener(registered -> join(channel, service));
                    }
                });
    }

    private static void join(Channel sandbox, Channel service) {
        StreamEnd inside = new StreamEnd();
        StreamEnd outside = new StreamEnd();
        for (Channel channel : List.of(sandbox, service)) {
            channel.config().setRecvByteBufAllocator(READ_SIZES);
        }
        inside.attach(sandbox);
        outside.attach(service);
        if (inside.isActive() && outside.isActive()) {
            inside.join(outside);
        } else {
            inside.reset();
            outside.reset();
        }
    }

    private static void track(Channel channel, SandboxLink link, BooleanSupplier allowed) {
        link.connections.put(channel, allowed);
        channel.closeFuture().addListener(closed -> link.connections.remove(channel));
    }

    /** The kernel has accepted it already, so the client gets a reset. */
    private void refuse(SocketChannel channel, String reason) {
        node.refusals().increment();
        log.refused(channel.remoteAddress(), reason);
        channel.config().setSoLinger(0);
        router.loops.register(channel).addListener(ChannelFutureListener.CLOSE);
    }

    private static String nameOf(SandboxLink link) {
        return link.caller.deployment() + "/" + link.caller.role();
    }

    /** Without a pause, a node that lacks file descriptors would try again at once. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.refused("a sandbox", cause.toString());
        context.channel().config().setAutoRead(false);
        var unused = context.executor().schedule(() -> context.channel().config().setAutoRead(true), 1, TimeUnit.SECONDS);
    }
}
