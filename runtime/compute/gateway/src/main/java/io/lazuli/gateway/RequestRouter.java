package io.lazuli.gateway;

import io.lazuli.gateway.http.ForwardedHeaders;
import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.ingress.Ingress;
import io.lazuli.gateway.routing.Access;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.TlsChannels;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Knows who is at the other end of one client connection, and finds the role for each of its requests. */
final class RequestRouter {

    private final ProxyLoop loop;
    private final Channel channel;
    private final boolean requiresTls;
    private final boolean byStandardPort;
    private final ForwardedHeaders forwarded;
    /** Null for a client of the gateway's ports. */
    private final PrivateClient privateClient;

    RequestRouter(ProxyLoop loop, Channel channel, boolean requiresTls, PrivateClient privateClient) {
        this.loop = loop;
        this.channel = channel;
        this.requiresTls = requiresTls;
        this.privateClient = privateClient;
        byStandardPort = Ingress.hasAccepted(channel);
        forwarded = privateClient != null ? new ForwardedHeaders(privateClient.address(), List.of()) : new ForwardedHeaders(
                ((InetSocketAddress) channel.remoteAddress()).getAddress(), loop.shared.settings.trustedProxies());
    }

    String requestId(RequestHead request) {
        return forwarded.requestId(request.headers(), loop.newRequestId());
    }

    /** Whether the client should open a new connection, because this one will break when the virtual address moves. */
    boolean shouldReconnect() {
        return byStandardPort && loop.shared.yielding;
    }

    /** Returns the exchange, which the caller must begin, or null if the client has been answered. */
    Exchange route(Downstream client, RequestHead received, String requestId) {
        String host = received.target().host();
        if (byStandardPort && loop.shared.standardPorts.ownerOf(host).isPresent()) {
            client.answer(loop.shared.pages.ofCloudName(received, loop.shared.standardPorts.serviceOf(host).isPresent(),
                    TlsChannels.isSecure(channel) || forwarded.saysHttps(received.headers())));
            return null;
        }
        RouteTable table = loop.shared.table;
        Access access = privateClient != null ? privateClient.access()
                : new Access("", false, false, OptionalInt.empty(), forwarded.clientOf(received.headers()));
        boolean byRolesPath = !access.byPrivateName() && received.target().path().startsWith(RoleNetwork.ROLES_PATH)
                && table.namesGateway(received.target().host());
        RequestHead request = byRolesPath ? received.withRoleSecretApart() : received;
        RouteTable.Match found = access.byPrivateName() ? privateClient.match(table)
                : table.match(request.target().host(), request.target().path());
        RouteTable.Match match = found != null && access.sees(found.role().info().exposure()) ? found : null;
        boolean secure = TlsChannels.isSecure(channel);
        boolean https = secure || forwarded.saysHttps(request.headers());
        Optional<Page> own = secure || access.byPrivateName() ? Optional.empty()
                : loop.shared.pages.ofPlainRequest(request, requiresTls && !https, match);
        if (own.isPresent() || match == null) {
            client.answer(own.orElseGet(
                    () -> access.byPrivateName() ? Pages.NO_PRIVATE_ROLE : unrouted(client, request, table)));
            return null;
        }
        forwarded.addTo(request, secure, match.strippedPrefix(), requestId);
        return new Exchange(loop, client, new RoutedRequest(
                request, requestId, match, access.to(match.endpoint()), https, forwarded.isLocal(), isInternal(match, access)));
    }

    /**
     * A browser uses one HTTP/2 connection for all names of its certificate and address, also for those that a balancer leads
     * elsewhere by SNI. After 421 it connects anew (RFC 9113, 9.1.1).
     */
    private Page unrouted(Downstream client, RequestHead request, RouteTable table) {
        Page page = loop.shared.pages.unrouted(request, table);
        String host = request.target().host();
        boolean misdirected = page.status().equals(HttpResponseStatus.NOT_FOUND) && client instanceof ClientStream
                && !client.isGrpc() && table.namesGateway(host)
                && ClientAcceptor.serverNameOf(channel).filter(name -> !name.equals(host)).isPresent();
        return misdirected ? Page.error(HttpResponseStatus.MISDIRECTED_REQUEST, "No web role has the host " + host) : page;
    }

    /** Anybody can use a role's path below {@code /.lazuli/roles}, so the sender's network decides. */
    private boolean isInternal(RouteTable.Match match, Access access) {
        if (access.byPrivateName() || match.strippedPrefix().isEmpty()) {
            return access.byPrivateName();
        }
        WebRoleInfo role = match.role().info();
        return privateClient == null ? access.client().get().filter(loop.shared.nodeAddresses::contains).isPresent()
                : privateClient.caller().imageOnly() || role.exposure().project().equals(access.project());
    }
}
