package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a person has set in the preview. The import guesses all that is not set. */
record Options(Map<String, String> form) {
    static final Options NONE = new Options(Map.of());

    Optional<String> text(String name) {
        return Optional.ofNullable(form.get(name)).map(Typed::oneLine).filter(value -> !value.isEmpty());
    }

    Optional<Long> number(String name) {
        return text(name).map(value -> {
            if (!value.matches("\\d{1,18}")) {
                throw wrong(name);
            }
            return Long.valueOf(value);
        });
    }

    <T extends Enum<T>> Optional<T> choice(String name, Class<T> type) {
        return text(name).map(value -> Stream.of(type.getEnumConstants()).filter(constant -> constant.name().equals(value))
                .findFirst().orElseThrow(() -> wrong(name)));
    }

    static Refusal wrong(String name) {
        return Refusal.invalid("“" + name + "” has a value that is not allowed.").at(name);
    }
}
