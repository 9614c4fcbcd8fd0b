package io.lazuli.builder.toolchain;

import io.lazuli.api.Routes;
import io.lazuli.api.build.MirrorApi;
import io.lazuli.api.build.ToolchainApi;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Shows and changes the owner's toolchain images and package mirrors. */
public record ToolchainRoutes(ToolchainCatalog catalog, ToolchainService.NodeVersions nodes, Runnable requireLevel) {

    public void addTo(Routes routes) {
        routes.serve(ToolchainApi.LIST, request -> catalog.toolchains()
                .thenCombine(nodes.list(), (list, onNodes) -> new ToolchainApi.Toolchains(list.images(), onNodes)));
        routes.serve(ToolchainApi.ADD, (request, call) -> {
            ToolchainApi.InImage entry = new ToolchainApi.InImage(request.language(), request.version(), request.body().image());
            return change(list -> list.with(entry)).thenApply(images -> {
                call.note(entry.image());
                return images;
            });
        });
        routes.serve(ToolchainApi.REMOVE, request -> change(list -> list.without(request.language(), request.version())));
        addMirrorsTo(routes);
    }

    private CompletionStage<ToolchainApi.Images> change(UnaryOperator<ToolchainList> change) {
        requireLevel.run();
        return catalog.changeToolchains(change).thenApply(list -> new ToolchainApi.Images(list.images()));
    }

    private void addMirrorsTo(Routes routes) {
        routes.serve(MirrorApi.LIST, request -> catalog.storedMirrors().thenApply(MirrorList::shown));
        routes.serve(MirrorApi.SET, (request, call) -> {
            MirrorUrl url = MirrorUrl.parse(request.body().url());
            call.note(url.address());
            requireLevel.run();
            return catalog.seal(request.kind(), url).thenCompose(entry -> catalog.changeMirrors(list -> list.with(entry)))
                    .thenApply(MirrorList::shown);
        });
        routes.serve(MirrorApi.REMOVE, request -> {
            String kind = MirrorList.checkedKind(request.kind());
            requireLevel.run();
            return catalog.changeMirrors(list -> list.without(kind)).thenApply(MirrorList::shown);
        });
    }
}
