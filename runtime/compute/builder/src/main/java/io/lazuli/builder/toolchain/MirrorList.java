package io.lazuli.builder.toolchain;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.build.MirrorApi;
import io.lazuli.packing.recipe.PackageMirror;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The owner's package mirrors. The names of the components are stored. Pure. */
record MirrorList(List<Entry> mirrors) {

    static final String DOCUMENT = "package-mirrors";

    /** @param sealedCredentials empty if it needs none, or if a backup has lacked them */
    record Entry(String kind, String url, boolean needsCredentials, String sealedCredentials) {

        Entry withSealedCredentials(String sealed) {
            return new Entry(kind, url, needsCredentials, sealed);
        }

        MirrorApi.Mirror shown() {
            return new MirrorApi.Mirror(kind, url,
                    !needsCredentials ? "none" : sealedCredentials.isEmpty() ? "missing" : "stored");
        }
    }

    MirrorList {
        mirrors = mirrors.stream().sorted(Comparator.comparing(Entry::kind)).toList();
    }

    static MirrorList read(Optional<String> document) {
        return document.map(text -> ApiJson.read(text, MirrorList.class)).orElse(new MirrorList(List.of()));
    }

    String document() {
        return new String(ApiJson.write(this), StandardCharsets.UTF_8);
    }

    static String checkedKind(String word) {
        if (PackageMirror.all().stream().map(PackageMirror::word).noneMatch(word::equals)) {
            throw ApiException.invalid("the kind of a mirror must be one of "
                    + PackageMirror.all().stream().map(PackageMirror::word).collect(Collectors.joining(", ")));
        }
        return word;
    }

    Optional<Entry> find(String kind) {
        return mirrors.stream().filter(entry -> entry.kind().equals(kind)).findAny();
    }

    MirrorList with(Entry entry) {
        return new MirrorList(Stream.concat(without(entry.kind()).mirrors.stream(), Stream.of(entry)).toList());
    }

    MirrorList without(String kind) {
        return new MirrorList(mirrors.stream().filter(entry -> !entry.kind().equals(kind)).toList());
    }

    /** An entry of a backup without secrets leaves the credentials that the cloud has for the same URL. */
    MirrorList restored(List<Entry> saved, boolean replace) {
        MirrorList all = this;
        for (Entry entry : saved) {
            boolean incomplete = entry.needsCredentials() && entry.sealedCredentials().isEmpty();
            if (find(entry.kind()).filter(own -> !replace || (incomplete && own.url().equals(entry.url()))).isEmpty()) {
                all = all.with(entry);
            }
        }
        return all;
    }

    MirrorApi.Mirrors shown() {
        return new MirrorApi.Mirrors(mirrors.stream().map(Entry::shown).toList());
    }
}
