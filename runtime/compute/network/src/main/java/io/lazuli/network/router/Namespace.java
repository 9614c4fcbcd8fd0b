package io.lazuli.network.router;

import io.lazuli.network.router.RouterMessage.Verb;
import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A network namespace that a {@link RouterProcess} holds. Methods that throw {@link IOException} block. Any thread. */
public final class Namespace implements AutoCloseable {

    /** So many sockets are fetched at once, so that most connections do not wait for the router. */
    private static final int SOCKET_BATCH = 8;

    private final RouterProcess router;
    private final int descriptor;
    /** Guarded by this object, as the next. */
    private final Deque<DetachedSocket> spare = new ArrayDeque<>();
    private boolean closed;

    Namespace(RouterProcess router, int descriptor) {
        this.router = router;
        this.descriptor = descriptor;
    }

    /** The file that stands for it. */
    public String path() {
        return "/proc/" + router.pid() + "/fd/" + descriptor;
    }

    /** As {@link io.lazuli.host.network.NetworkNamespace#prefix}. */
    public List<String> prefix(List<String> mount) {
        List<String> enter = List.of(router.programs.nsenter(), "--preserve-credentials",
                "--user=/proc/" + router.pid() + "/ns/user", "--net=" + path(), "--");
        // Root mounts with the machine's capabilities. Others mount in a user namespace, which must be below the router's.
        return (router.libc.geteuid() == 0 ? Stream.of(mount, enter) : Stream.of(enter, mount)).flatMap(List::stream).toList();
    }

    /** As {@link io.lazuli.host.network.NetworkNamespace#imagePrefix}. */
    public List<String> imagePrefix() throws IOException {
        return router.ids.enter("--net=" + path());
    }

    /** @param settings as {@code PATH=VALUE}, with paths below {@code /proc/sys/net} */
    public void sysctl(List<String> settings) throws IOException {
        router.await(ask(Verb.SYSCTL, settings));
    }

    /** Runs commands of {@code ip}, up to the first that fails. */
    public void ip(List<String> commands, String... options) throws IOException {
        if (!commands.isEmpty()) {
            router.await(ask(Verb.RUN, Stream.of(List.of(String.join("\n", commands) + "\n", router.programs.ip()),
                    List.of(options), List.of("-batch", "-")).flatMap(List::stream).toList()));
        }
    }

    /** Runs a script of {@code nft} as one transaction. */
    public void nft(String script) throws IOException {
        router.await(ask(Verb.RUN, List.of(script, router.programs.nft(), "-f", "-")));
    }

    public Channel newListener(boolean ipv6) throws IOException {
        return router.await(sockets(ipv6 ? Libc.AF_INET6 : Libc.AF_INET, Libc.SOCK_STREAM, 1)).getFirst()
                .attachTo(() -> new EpollServerSocketChannel(ipv6 ? SocketProtocolFamily.INET6 : SocketProtocolFamily.INET));
    }

    public Channel newDatagramChannel() throws IOException {
        return router.await(sockets(Libc.AF_INET, Libc.SOCK_DGRAM, 1)).getFirst()
                .attachTo(() -> new EpollDatagramChannel(SocketProtocolFamily.INET));
    }

    /** Gives a channel for IPv4 that has no event loop yet. It does not block. */
    public synchronized CompletionStage<Channel> newClient() {
        return (spare.isEmpty() ? sockets(Libc.AF_INET, Libc.SOCK_STREAM, SOCKET_BATCH).thenApply(this::keepAllButOne)
                : CompletableFuture.completedFuture(spare.pop()))
                .thenApply(socket -> socket.attachTo(() -> new EpollSocketChannel(SocketProtocolFamily.INET)));
    }

    private synchronized DetachedSocket keepAllButOne(List<DetachedSocket> sockets) {
        sockets.stream().skip(1).forEach(closed || spare.size() > 2 * SOCKET_BATCH ? DetachedSocket::close : spare::push);
        return sockets.getFirst();
    }

    private CompletableFuture<List<DetachedSocket>> sockets(int family, int type, int count) {
        return ask(Verb.SOCKETS, Stream.of(family, type, count).map(String::valueOf).toList()).thenApply(router::take);
    }

    /** After the close, its descriptor may stand for another sandbox. */
    private synchronized CompletableFuture<RouterMessage> ask(Verb verb, List<String> words) {
        return closed ? CompletableFuture.failedFuture(new IOException("the sandbox has ended"))
                : router.ask(verb, descriptor, words);
    }

    /** The kernel removes it with its last process and socket. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            spare.forEach(DetachedSocket::close);
            spare.clear();
            var unused = router.ask(Verb.CLOSE, RouterMessage.ROUTER, List.of(Integer.toString(descriptor)));
        }
    }
}
