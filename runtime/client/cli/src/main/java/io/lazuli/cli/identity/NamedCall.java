package io.lazuli.cli.identity;

import io.lazuli.api.access.AccessApi;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.admin.Lookup;
import java.util.List;
import picocli.CommandLine.Parameters;

/** A command on one user, group, client or provider. */
abstract class NamedCall extends IdentityCall {

    private final String kind;

    @Parameters(index = "0", paramLabel = "NAME", description = "The ${PARENT-COMMAND-NAME}.")
    private String given;

    NamedCall(String kind) {
        this.kind = kind;
    }

    final String name() {
        return checked(kind, given);
    }

    final UserApi.OfName ofName() {
        return new UserApi.OfName(name());
    }

    /**
     * Shuts a user or client out, and names the tokens that stop with it. They are asked for first, since the caller may be the
     * one who is shut out.
     *
     * @param exactName as the cloud spells it
     */
    final void shutOut(String exactName, Runnable change) {
        List<String> made = adminOfCloud().call(AccessApi.TOKENS).tokens().stream()
                .filter(token -> token.state().equals("active") && token.createdBy().equals(kind + "/" + exactName))
                .map(AccessApi.Token::name).toList();
        change.run();
        if (!made.isEmpty()) {
            console().note("lazuli: warning: the tokens that " + exactName + " has made are refused too: "
                    + String.join(", ", made));
        }
    }

    /** Without the empty values, by which a list is cleared. Null stays null. */
    static List<String> filled(List<String> given) {
        return given == null ? null : given.stream().filter(text -> !text.isEmpty()).toList();
    }

    /** A node of an earlier version would ignore a limit, and leave the way open. Such a node lacks this route too. */
    final void requireLimitsIf(boolean wanted) {
        if (wanted) {
            Lookup.requireSupport("knows no such limit", () -> adminOfCloud().call(IsolationApi.GAPS));
        }
    }
}
