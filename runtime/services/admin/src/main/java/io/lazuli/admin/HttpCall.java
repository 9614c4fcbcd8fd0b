package io.lazuli.admin;

import io.lazuli.admin.access.AdminRequestContext;
import io.lazuli.admin.access.ConsoleOrigin;
import io.lazuli.admin.access.Query;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.admin.upload.PackageUploads;
import io.lazuli.admin.upload.RequestStream;
import io.lazuli.api.Attempt;
import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.RawRequest;
import io.lazuli.api.Resource;
import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.kernel.AddressRange;
import io.lazuli.security.ConnectionString;
import io.lazuli.security.StorageService;
import io.lazuli.service.audit.AuditEntry;
import io.vertx.ext.web.RoutingContext;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A request of Vert.x as a service's handler sees it. */
record HttpCall(RoutingContext context, AdminRequestContext requestContext, long timeoutMillis, PackageUploads uploads,
        ConsoleSetup setup)
        implements RawRequest, Call {

    @Override
    public Caller caller() {
        return requestContext.caller();
    }

    @Override
    public Optional<Attempt> attempt() {
        return Optional.ofNullable(context.request().getHeader(Attempt.HEADER))
                .map(header -> Attempt.of(header, caller().principal(), context.request().uri()));
    }

    @Override
    public OptionalInt clientFormatLevel() {
        String level = context.request().getHeader(UpgradeApi.LEVEL_HEADER);
        return level != null && level.matches("[0-9]{1,5}") ? OptionalInt.of(Integer.parseInt(level)) : OptionalInt.empty();
    }

    @Override
    public Optional<String> project() {
        return requestContext.project();
    }

    @Override
    public Optional<String> admittedIn() {
        return requestContext.admittedIn();
    }

    @Override
    public void note(String detail) {
        requestContext.note(detail);
    }

    @Override
    public void disclose() {
        requestContext.recordAs(AuditEntry.Kind.DISCLOSURE);
    }

    @Override
    public void actsOn(Resource resource, String project) {
        requestContext.actsOn(resource, project);
    }

    @Override
    public String pathPart(String name) {
        return context.pathParam(name);
    }

    @Override
    public List<String> queryValues(String name) {
        return Query.values(context, name);
    }

    @Override
    public byte[] body() {
        return context.body().isEmpty() ? new byte[0] : context.body().buffer().getBytes();
    }

    @Override
    public boolean isConfidential() {
        return context.request().isSSL() || AddressRange.address(context.request().remoteAddress().hostAddress())
                .filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** The host by which the client has reached this node leads to its front ends too. A proxy's host does not. */
    @Override
    public String host() {
        ConsoleOrigin origin = ConsoleOrigin.of(context.request());
        return origin.proxied() ? setup.announcedHost() : origin.host();
    }

    @Override
    public URI storageEndpoint(String service, String account) {
        StorageService known = StorageService.valueOf(service.toUpperCase(Locale.ROOT));
        if (setup.publicUrls().containsKey(known)) {
            return URI.create(setup.publicUrls().get(known) + "/" + account);
        }
        return URI.create(ConnectionString.root(setup.scheme(), host(), setup.ports().get(known)) + "/" + account);
    }

    @Override
    public <T> CompletionStage<T> upload(Function<Path, CompletionStage<T>> use) {
        return uploads.receive(context.request(), requestContext.tenant(), use);
    }

    @Override
    public InputStream stream() {
        RequestStream body = new RequestStream(context.request(), context.vertx().getOrCreateContext());
        context.addEndHandler(end -> body.close());
        return body;
    }
}
