package io.lazuli.packing;

import java.util.List;

/**
 * Starts a command as Heroku does: with {@code DYNO}, and after {@code .profile.d/*.sh} and {@code .profile} of the working
 * directory. While those run, {@code HOME} is that directory. The line of a Procfile runs in the same shell as they do.
 */
public final class ProfileWrapper {

    public static final String PROFILE = ".profile";
    public static final String PROFILE_FOLDER = ".profile.d";

    /**
     * It has no command substitution, which a role's command would take for a setting. The function keeps the arguments from
     * the scripts. In a container only the first process gets SIGTERM, so there it passes the signal on.
     */
    private static final String SCRIPT = """
            lazuli_id=${LAZULI_INSTANCE_ID#*/}
            case $lazuli_id in
            release/run-*) lazuli_id=release.${lazuli_id##*-};;
            */run-*) lazuli_id=run.${lazuli_id##*-};;
            */*) lazuli_id=${lazuli_id%%/*}.$((${lazuli_id#*/} + 1));;
            *) lazuli_id=run.1;;
            esac
            export DYNO="${DYNO-$lazuli_id}"
            lazuli_source() { . "$lazuli_file"; }
            lazuli_top=$PWD lazuli_home=${HOME-$PWD}
            export HOME="$PWD"
            for lazuli_file in "$PWD"/%s/*.sh "$PWD"/%s; do
            if [ -f "$lazuli_file" ]; then lazuli_source; fi
            done
            [ "${HOME-}" != "$lazuli_top" ] || HOME=$lazuli_home
            [ "$1 ${2-}" = 'sh -c' ] || exec "$@"
            lazuli_line='exec "$@"'
            case "${4-} ${3-}" in
            '%s '*) lazuli_line=$3; shift 4;;
            *' %s'*) [ $$ = 1 ] || exec "$@";;
            *) exec "$@";;
            esac
            [ $$ = 1 ] || { eval "$lazuli_line"; exit; }
            trap 'kill -TERM -1; wait $!; exit $?' TERM
            eval "$lazuli_line" &
            wait $!
            """.formatted(PROFILE_FOLDER, PROFILE, ShellLine.HEROKU_NAME, ShellLine.AWAIT_PROGRAM);

    /** They go before a command. They take bash where there is one. */
    public static final List<String> WORDS = List.of("/bin/sh", "-c",
            "if command -v bash >/dev/null; then exec bash --norc -c \"$0\" bash \"$@\"; fi; exec /bin/sh -c \"$0\" sh \"$@\"",
            SCRIPT);

    private ProfileWrapper() {}

    /** Whether these are {@link #WORDS}. Stored versions may have an earlier script, so only the words before it count. */
    public static boolean matches(List<String> words) {
        int script = WORDS.size() - 1;
        return words.size() == WORDS.size() && words.subList(0, script).equals(WORDS.subList(0, script));
    }

    public static boolean hasScripts(Tree folder) {
        return folder.file(PROFILE).isPresent() || folder.list(PROFILE_FOLDER).stream().anyMatch(name -> name.endsWith(".sh"));
    }

    /** In the place of {@link #WORDS} where the path of bash is known. Unlike dash, it passes on names such as {@code a.b}. */
    public static List<String> wordsFor(String bash) {
        return List.of(bash, "--norc", "-c", SCRIPT, "bash");
    }
}
