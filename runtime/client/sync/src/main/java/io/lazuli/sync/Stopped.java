package io.lazuli.sync;

import java.util.Optional;

/** Ends a run in good order: with a question, or because it was told to. */
final class Stopped extends RuntimeException {

    private final transient Optional<Question> question;

    Stopped() {
        question = Optional.empty();
    }

    Stopped(Question.Kind kind, String text) {
        super(text);
        question = Optional.of(new Question(kind, text));
    }

    Optional<Question> question() {
        return question;
    }
}
