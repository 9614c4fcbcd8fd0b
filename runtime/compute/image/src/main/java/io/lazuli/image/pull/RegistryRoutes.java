package io.lazuli.image.pull;

import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.api.image.RegistryApi;
import io.lazuli.net.certificate.Pem;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageReference;
import io.lazuli.service.documents.Documents;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Shows and changes the owner's list of registries. */
public record RegistryRoutes(Documents documents, Runnable requireLevel) {

    private static final int MAX_MIRRORED = 20;

    public void addTo(Routes routes) {
        routes.serve(RegistryApi.LIST, request -> documents.read(RegistryList.DOCUMENT).thenApply(RegistryRoutes::reply));
        routes.serve(RegistryApi.ADD, (request, call) -> {
            RegistryApi.Registry entry = checked(request.address(), request.body());
            call.note((entry.options().http() ? "http" : "https") + ", mirror of " + entry.options().mirrorOf());
            return change(list -> list.with(entry));
        });
        routes.serve(RegistryApi.REMOVE, request -> {
            String address = address(request.address());
            return change(list -> list.without(address));
        });
    }

    private CompletionStage<RegistryApi.Registries> change(UnaryOperator<RegistryList> change) {
        requireLevel.run();
        return documents.update(RegistryList.DOCUMENT, text -> change.apply(RegistryList.read(text)).document())
                .thenApply(text -> reply(Optional.of(text)));
    }

    private static RegistryApi.Registries reply(Optional<String> document) {
        return new RegistryApi.Registries(RegistryList.read(document).entries());
    }

    static RegistryApi.Registry checked(String address, RegistryApi.Options options) {
        if (options.http() && !options.ca().isEmpty()) {
            throw ApiException.invalid("a registry with plain HTTP has no CA; give only one of the two");
        }
        if (options.mirrorOf().size() > MAX_MIRRORED || options.mirrorOf().stream().anyMatch(Objects::isNull)) {
            throw ApiException.invalid("a mirror names at most " + MAX_MIRRORED + " registries, each as a text");
        }
        return new RegistryApi.Registry(address(address), new RegistryApi.Options(options.http(),
                options.ca().isEmpty() ? "" : certificates(options.ca()),
                options.mirrorOf().stream().map(RegistryRoutes::mirrored).distinct().toList()));
    }

    private static String address(String text) {
        try {
            return ImageReference.registryOf(text);
        } catch (ImageException e) {
            throw ApiException.invalid(e.getMessage());
        }
    }

    private static String mirrored(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length == 2 && !ImageReference.isRepository(parts[1])) {
            throw ApiException.invalid(
                    ImageException.quote(parts[1]) + " is no path in a registry; write it as in docker.io=hub");
        }
        return address(parts[0]) + (parts.length == 2 ? "=" + parts[1] : "");
    }

    /** They are written anew, so that a key in the same text is not stored. */
    private static String certificates(String pem) {
        String rule = "the CA must be certificates as PEM, of at most " + (RegistryApi.MAX_CA_CHARS >> 10) + " KiB";
        try {
            String certificates = Pem.of(Pem.parse(pem));
            if (certificates.isEmpty() || certificates.length() > RegistryApi.MAX_CA_CHARS) {
                throw ApiException.invalid(rule);
            }
            return certificates;
        } catch (IOException e) {
            throw ApiException.invalid(rule + ": " + e.getMessage());
        }
    }
}
