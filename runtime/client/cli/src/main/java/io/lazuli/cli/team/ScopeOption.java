package io.lazuli.cli.team;

import io.lazuli.api.ApiException;
import io.lazuli.api.access.GrantScope;
import io.lazuli.cli.terminal.CliException;
import picocli.CommandLine.Option;

/** Where a grant applies. */
final class ScopeOption {

    @Option(names = "--scope", paramLabel = "SCOPE",
            description = "cloud, project/NAME, deployment/NAME, account/NAME or database/NAME (default: the project). For data "
                    + "roles, account/NAME may go on with /container/NAME, /queue/NAME, /table/NAME or /hub/NAME.")
    private String scope;

    /** Null if the option is not given. */
    String text() {
        try {
            return scope == null ? null : GrantScope.parse(scope).toString();
        } catch (ApiException e) {
            throw new CliException("--scope cannot be '" + scope + "': " + e.getMessage());
        }
    }
}
