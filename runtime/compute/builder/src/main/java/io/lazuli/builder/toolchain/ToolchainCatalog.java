package io.lazuli.builder.toolchain;

import io.lazuli.api.ApiException;
import io.lazuli.packing.recipe.PackageMirror;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.keys.Keyring;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Reads and changes the owner's toolchain images and package mirrors. Any thread. */
public record ToolchainCatalog(Documents documents, Keyring keyring) {

    public CompletionStage<ToolchainList> toolchains() {
        return documents.read(ToolchainList.DOCUMENT).thenApply(ToolchainList::read);
    }

    /** The URLs have their passwords, so they must not be logged, stored or sent. */
    public CompletionStage<Map<PackageMirror, URI>> mirrors() {
        return storedMirrors().thenCompose(list -> {
            CompletionStage<Map<PackageMirror, URI>> all = CompletableFuture.completedStage(new HashMap<>());
            for (PackageMirror kind : PackageMirror.all()) {
                Optional<MirrorList.Entry> entry = list.find(kind.word());
                if (entry.isPresent()) {
                    all = all.thenCombine(open(entry.get()), (urls, url) -> {
                        urls.put(kind, url.withCredentials());
                        return urls;
                    });
                }
            }
            return all;
        });
    }

    CompletionStage<MirrorList> storedMirrors() {
        return documents.read(MirrorList.DOCUMENT).thenApply(MirrorList::read);
    }

    CompletionStage<ToolchainList> changeToolchains(UnaryOperator<ToolchainList> change) {
        return documents.update(ToolchainList.DOCUMENT, text -> change.apply(ToolchainList.read(text)).document())
                .thenApply(text -> ToolchainList.read(Optional.of(text)));
    }

    CompletionStage<MirrorList> changeMirrors(UnaryOperator<MirrorList> change) {
        return documents.update(MirrorList.DOCUMENT, text -> change.apply(MirrorList.read(text)).document())
                .thenApply(text -> MirrorList.read(Optional.of(text)));
    }

    CompletionStage<MirrorList.Entry> seal(String kind, MirrorUrl url) {
        MirrorList.Entry entry =
                new MirrorList.Entry(MirrorList.checkedKind(kind), url.address(), !url.credentials().isEmpty(), "");
        if (!entry.needsCredentials()) {
            return CompletableFuture.completedStage(entry);
        }
        return keyring.seal(contextOf(entry), url.credentials()).thenApply(sealed -> {
            if (!Keyring.isSealed(sealed)) {
                throw new ApiException(409, "MasterKeyMissing", "the password of a mirror is stored only encrypted, and the "
                        + "cloud has no master key; see 'lazuli key --help'");
            }
            return entry.withSealedCredentials(sealed);
        });
    }

    CompletionStage<MirrorUrl> open(MirrorList.Entry entry) {
        return keyring.open(contextOf(entry), entry.sealedCredentials()).thenApply(clear -> new MirrorUrl(entry.url(), clear));
    }

    private static String contextOf(MirrorList.Entry entry) {
        return "mirror/" + entry.kind();
    }
}
