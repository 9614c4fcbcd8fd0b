package io.lazuli.builder.toolchain;

import io.lazuli.api.Routes;
import io.lazuli.api.build.MirrorApi;
import io.lazuli.api.build.ToolchainApi;
import io.lazuli.kernel.FormatLevel;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;

/**
 * Shows and changes the owner's toolchain images and package mirrors.
 *
 * @param requireLevel throws unless the cloud has reached that format level
 */
public record ToolchainRoutes(ToolchainCatalog catalog, ToolchainService.NodeVersions nodes, IntConsumer requireLevel) {

    public void addTo(Routes routes) {
        routes.serve(ToolchainApi.LIST, request -> catalog.toolchains().thenCombine(nodes.list(),
                (list, onNodes) -> new ToolchainApi.Toolchains(list.images(), onNodes, list.official())));
        routes.serve(ToolchainApi.ADD, (request, call) -> {
            ToolchainApi.InImage entry = new ToolchainApi.InImage(request.language(), request.version(), request.body().image());
            return change(list -> list.with(entry)).thenApply(images -> {
                call.note(entry.image());
                return images;
            });
        });
        routes.serve(ToolchainApi.REMOVE, request -> change(list -> list.without(request.language(), request.version())));
        routes.serve(ToolchainApi.ALLOW_OFFICIAL, request -> setOfficial(true));
        routes.serve(ToolchainApi.FORBID_OFFICIAL, request -> setOfficial(false));
        addMirrorsTo(routes);
    }

    private CompletionStage<ToolchainApi.Official> setOfficial(boolean allowed) {
        requireLevel.accept(allowed ? FormatLevel.RECIPES : FormatLevel.BUILDS);
        return catalog.changeToolchains(list -> list.withOfficial(allowed))
                .thenApply(list -> new ToolchainApi.Official(list.official()));
    }

    private CompletionStage<ToolchainApi.Images> change(UnaryOperator<ToolchainList> change) {
        requireLevel.accept(FormatLevel.BUILDS);
        return catalog.changeToolchains(change).thenApply(list -> new ToolchainApi.Images(list.images()));
    }

    private void addMirrorsTo(Routes routes) {
        routes.serve(MirrorApi.LIST, request -> catalog.storedMirrors().thenApply(MirrorList::shown));
        routes.serve(MirrorApi.SET, (request, call) -> {
            MirrorUrl url = MirrorUrl.parse(request.body().url());
            call.note(url.address());
            requireLevel.accept(FormatLevel.BUILDS);
            return catalog.seal(request.kind(), url).thenCompose(entry -> catalog.changeMirrors(list -> list.with(entry)))
                    .thenApply(MirrorList::shown);
        });
        routes.serve(MirrorApi.REMOVE, request -> {
            String kind = MirrorList.checkedKind(request.kind());
            requireLevel.accept(FormatLevel.BUILDS);
            return catalog.changeMirrors(list -> list.without(kind)).thenApply(MirrorList::shown);
        });
    }
}
