package io.lazuli.cli.team;

/** What a grant allows. Each role includes those before it. */
enum Role {
    reader, operator, owner;

    static final String HELP = "reader (sees states, logs and bills), operator (also deploys, scales and uses data) "
            + "or owner (also deletes, grants, and reads keys and secrets)";
}
