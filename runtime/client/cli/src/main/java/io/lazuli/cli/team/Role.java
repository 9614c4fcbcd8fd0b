package io.lazuli.cli.team;

/** What a grant allows. */
enum Role {
    runner, reader, operator, owner;

    static final String HELP = "runner (only runs reports), reader (sees states, logs and bills), "
            + "operator (also deploys, scales and uses data) or owner (also deletes, grants, and reads keys and secrets)";
}
