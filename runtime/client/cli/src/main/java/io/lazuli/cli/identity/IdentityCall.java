package io.lazuli.cli.identity;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import java.util.function.Function;

/** A command on identities. They belong to the whole cloud, so its requests name no project. */
abstract class IdentityCall extends ServiceCall {

    IdentityCall() {
        this("identities");
    }

    IdentityCall(String subject) {
        super(subject);
    }

    /** Sends the request, and prints its reply as text or JSON. */
    final <Q extends Record, R> R show(Endpoint<Q, R> endpoint, Q request, Function<R, String> text) {
        Reply<R> reply = adminOfCloud().ask(endpoint, request);
        print(reply, json, text);
        return reply.value();
    }

    final <R> R show(Endpoint<Empty, R> endpoint, Function<R, String> text) {
        return show(endpoint, Empty.INSTANCE, text);
    }

    /** For people, on standard error. It is left out beside JSON. */
    final void hint(String text) {
        if (!json) {
            console().note(text);
        }
    }

    /** Takes the form of a principal too. Some texts would change the path of the request; the node checks the rest. */
    static String checked(String kind, String given) {
        String name = given.startsWith(kind + "/") ? given.substring(kind.length() + 1) : given;
        if (name.isEmpty() || name.startsWith(".")) {
            throw new CliException("the name of a " + kind + " begins with a letter or a digit, unlike '" + name + "'");
        }
        return name;
    }

    static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }

    static String orDash(List<String> texts) {
        return orDash(String.join(", ", texts));
    }
}
