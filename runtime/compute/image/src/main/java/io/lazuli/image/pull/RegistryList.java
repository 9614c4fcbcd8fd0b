package io.lazuli.image.pull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.image.RegistryApi;
import io.lazuli.api.image.RegistryApi.Registry;
import io.lazuli.packing.image.ImageReference;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The owner's list of registries, and where it sends a pull. */
record RegistryList(List<Registry> entries) {

    static final String DOCUMENT = "registries";
    static final RegistryList EMPTY = new RegistryList(List.of());

    private static final int MAX_ENTRIES = 50;

    /**
     * One place that may have a repository.
     *
     * @param mirrored the registry in whose place it is asked
     */
    record Location(String address, URI base, String repository, Optional<String> mirrored) {}

    static RegistryList read(Optional<String> document) {
        return document.map(text -> of(ApiJson.tree(text))).orElse(EMPTY);
    }

    private static RegistryList of(JsonNode json) {
        List<Registry> entries = new ArrayList<>();
        json.properties().forEach(field -> entries.add(entryOf(field.getKey(), field.getValue())));
        return new RegistryList(List.copyOf(entries));
    }

    private static Registry entryOf(String address, JsonNode json) {
        List<String> mirrorOf = new ArrayList<>();
        json.path("mirrorOf").forEach(one -> mirrorOf.add(one.asText()));
        return new Registry(address, new RegistryApi.Options(json.path("http").asBoolean(), json.path("ca").asText(), mirrorOf));
    }

    /** The form in the store and in backups. */
    String document() {
        ObjectNode json = ApiJson.object();
        for (Registry entry : entries) {
            ObjectNode fields =
                    json.putObject(entry.address()).put("http", entry.options().http()).put("ca", entry.options().ca());
            entry.options().mirrorOf().forEach(fields.putArray("mirrorOf")::add);
        }
        return json.toString();
    }

    /** An entry that is replaced keeps its position. */
    RegistryList with(Registry entry) {
        Map<String, Registry> all = new LinkedHashMap<>();
        Stream.concat(entries.stream(), Stream.of(entry)).forEach(one -> all.put(one.address(), one));
        if (all.size() > MAX_ENTRIES) {
            throw ApiException.invalid("at most " + MAX_ENTRIES + " registries can be listed; remove one first");
        }
        return new RegistryList(List.copyOf(all.values()));
    }

    RegistryList without(String address) {
        return new RegistryList(entries.stream().filter(entry -> !entry.address().equals(address)).toList());
    }

    Optional<Registry> named(String address) {
        return entries.stream().filter(entry -> entry.address().equals(address)).findFirst();
    }

    Optional<Registry> at(HttpOrigin origin) {
        return entries.stream().filter(entry -> HttpOrigin.of(baseOf(entry.address())).equals(origin)).findFirst();
    }

    /** The mirrors of the reference's registry, or that registry if it has none. */
    List<Location> locationsOf(ImageReference reference) {
        List<Location> mirrors = new ArrayList<>();
        for (Registry entry : entries) {
            for (String mirrored : entry.options().mirrorOf()) {
                String[] parts = mirrored.split("=", 2);
                if (parts[0].equals(reference.registry())) {
                    mirrors.add(new Location(entry.address(), baseOf(entry.address()),
                            (parts.length == 2 ? parts[1] + "/" : "") + reference.repository(),
                            Optional.of(parts[0]).filter(registry -> !registry.equals(entry.address()))));
                }
            }
        }
        return !mirrors.isEmpty() ? mirrors
                : List.of(new Location(
                        reference.registry(), baseOf(reference.registry()), reference.repository(), Optional.empty()));
    }

    private URI baseOf(String address) {
        boolean plain = named(address).filter(entry -> entry.options().http()).isPresent();
        return URI.create((plain ? "http://" : "https://")
                + (address.equals(ImageReference.DOCKER_HUB) ? "registry-1.docker.io" : address) + "/");
    }
}
