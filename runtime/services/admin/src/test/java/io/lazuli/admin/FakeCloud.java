package io.lazuli.admin;

import io.lazuli.api.ApiException;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Feed;
import io.lazuli.api.InPath;
import io.lazuli.api.Permission;
import io.lazuli.api.RouteTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** A small service that stands for all; it writes down what it is asked to do. */
final class FakeCloud {

    record Thing(@InPath String name) {}

    record Said(String call) {}

    record Unwritable(Object value) {}

    final List<String> calls = new CopyOnWriteArrayList<>();
    volatile CompletionStage<?> block;
    volatile RuntimeException failure;
    volatile Path uploaded;

    RouteTable routes() {
        RouteTable routes = new RouteTable();
        routes.serve(Endpoint.get("/status", Permission.READ, Empty.class, Said.class, "Status"), request -> answer("status"));
        routes.serve(Endpoint.get("/ready", Permission.NONE, Empty.class, Empty.class, "Open to all").atRoot(),
                request -> CompletableFuture.completedStage(Empty.INSTANCE));
        routes.serve(Endpoint.get("/accounts", Permission.READ, Empty.class, Said.class, "List"), request -> answer("list"));
        routes.serve(Endpoint.put("/accounts/{name}", Permission.OWN, Thing.class, Said.class, "Create").answering(201),
                request -> answer("create " + request.name()));
        routes.serve(Endpoint.put("/deployments/{name}", Permission.OPERATE, Thing.class, Said.class, "Upload")
                .answering(201).by(Endpoint.Transport.UPLOAD), (request, call) -> call.upload(file -> {
                    uploaded = file;
                    return answer("deploy " + request.name() + " " + file.toFile().length() + " bytes");
                }));
        routes.serve(Endpoint.get("/unwritable", Permission.READ, Empty.class, Unwritable.class, "No JSON"),
                request -> CompletableFuture.completedStage(new Unwritable(Optional.empty())));
        routes.serve(Endpoint.put("/stream", Permission.OWN, Empty.class, byte[].class, "Echo").by(Endpoint.Transport.STREAM),
                (request, call) -> echo(call.stream()));
        routes.publish(new Feed<>("status", Said.class, true), () -> answer("status"));
        routes.explain(UnsupportedOperationException.class, refused -> new ApiException(409, "Refused", refused.getMessage()));
        return routes;
    }

    private static CompletionStage<byte[]> echo(InputStream body) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return body.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, Thread::startVirtualThread);
    }

    private CompletionStage<Said> answer(String call) {
        calls.add(call);
        if (failure != null) {
            return CompletableFuture.failedStage(failure);
        }
        return block == null ? CompletableFuture.completedStage(new Said(call)) : block.thenApply(done -> new Said(call));
    }
}
