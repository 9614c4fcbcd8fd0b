package io.lazuli.meter;

import io.lazuli.kernel.Blocking;
import io.lazuli.service.documents.Documents;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A document that holds one record. The names of the record's components are its stored form. All methods block.
 *
 * @param initial the value until one is stored
 */
public record JsonDocument<T>(Documents documents, String name, Class<T> type, Supplier<T> initial) {

    public Optional<T> stored() {
        return Blocking.await(documents.read(name)).map(this::parse);
    }

    public T read() {
        return stored().orElseGet(initial);
    }

    /** See {@link Documents#update}. */
    public T update(UnaryOperator<T> change) {
        return parse(Blocking.await(
                documents.update(name, text -> MeterJson.write(change.apply(text.map(this::parse).orElseGet(initial))))));
    }

    private T parse(String text) {
        return MeterJson.read(text, type);
    }
}
