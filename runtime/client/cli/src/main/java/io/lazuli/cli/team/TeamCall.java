package io.lazuli.cli.team;

import io.lazuli.cli.command.ServiceCall;

/** A command on projects, tokens or grants. */
abstract class TeamCall extends ServiceCall {

    TeamCall() {
        super("projects and tokens");
    }
}
