package io.lazuli.cli.importing;

import java.util.Set;

/** What an import does with a statement. A topic says for the user what is left out; an empty one is not worth a word. */
sealed interface Step {

    /** It must succeed. */
    record Run(String sql) implements Step {}

    /** It may wait for the next ones. */
    record Insert() implements Step {}

    /** Its data follow. */
    record Copy() implements Step {}

    /** It is left out if it fails with one of those SQL states. */
    record Try(String sql, Set<String> states, String topic) implements Step {}

    /** It is not sent. */
    record Omit(String topic) implements Step {}

    /** The script's own BEGIN or COMMIT. */
    record Bracket(boolean opens) implements Step {}
}
