package io.lazuli.host.link;

import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;

/** A run's way to its node. It connects with the first request, and again with the first after a link has closed. */
public final class LinkClient implements Endpoint {

    private final LinkAddress address;
    private volatile Endpoint server = request -> RequestException.failed("this instance takes no commands");
    private Link link;

    /** Opens nothing yet. */
    public LinkClient(LinkAddress address) {
        this.address = address;
    }

    @Override
    public CompletionStage<Reply> ask(Request request) {
        return link().ask(request);
    }

    /** Has the node send commands, for as long as the link that is returned stays open. */
    public CompletionStage<Link> serve(Endpoint commands) {
        Link serving = open(commands);
        return serving.ask(new EntityRequest.Serve()).thenApply(done -> serving);
    }

    /** The link that is open now, or a new one. From now on the node's requests go to this server. */
    public Link open(Endpoint requests) {
        server = requests;
        return link();
    }

    private synchronized Link link() {
        if (link == null || link.closed().toCompletableFuture().isDone()) {
            link = new Link(address.maxFrameBytes());
            link.start(this::connect, request -> server.ask(request));
        }
        return link;
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(new InetSocketAddress(LinkAddress.LOOPBACK, address.port()));
            socket.getOutputStream().write(address.token().getBytes(StandardCharsets.US_ASCII));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
