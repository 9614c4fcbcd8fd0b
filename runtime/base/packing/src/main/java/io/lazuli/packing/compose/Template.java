package io.lazuli.packing.compose;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the format of a compose file adds to it. The defaults are those of a plain file. */
interface Template {

    Template NONE = new Template() {};

    /** The ports that it makes public. */
    default List<WebPort> ports() {
        return List.of();
    }

    /** Gives the folder its variables and inline files. It is called once, before any service is read. */
    default void define(PublicAddresses addresses, MountedFiles files) {}

    /** The settings that each service gets. */
    default Map<String, String> settings() {
        return Map.of();
    }

    /** Whether volumes need no declaration, and mounts and services have the keys of Coolify. */
    default boolean hasCoolifySyntax() {
        return false;
    }

    /** The value of a variable that is not set, for a reference without a default. */
    default Optional<String> fallback(String name) {
        return Optional.empty();
    }

    /** Whether an entry of {@code environment} with this name asks for the variable, whatever its value says. */
    default boolean declares(String name, String value) {
        return false;
    }

    /** The variables that a service with this command or inline file gets although it does not list them. */
    default Collection<String> impliedBy(String text) {
        return List.of();
    }

    /** Corrects a text after its variables were replaced. */
    default String corrected(String text) {
        return text;
    }

    /** The text of an inline file, from the key {@code content}. */
    default String inlineText(String content) {
        return content;
    }
}
