package io.lazuli.kernel.wire;

/**
 * The messages of one module that travel between nodes. Each module that has any provides one (ServiceLoader), and
 * registers every class of every message with a number that never changes its meaning. A class that no catalog
 * registers is refused by the serializer, when written and when read.
 *
 * <p>Numbers: kernel 1000–1099, store 1100–1199, partition 1200–1299, host 1300–1399, fabric 1400–1499, node 1500–1599, partition (blobs) 1600–1699,
 * gateway 1700–1799, fabric (jobs) 1900–1999, workflows 2000–2099, host 2100–2199, fabric 2200–2299, databases 2300–2499,
 * builds 2500–2599, shells 2600–2699, host 2700–2799, fabric 2800–2899, volumes 2900–2919.
 */
public interface WireCatalog {

    void register(Registrar registrar);

    interface Registrar {

        /**
         * @param type a record, whose components are records, enums, sealed types of them, strings, primitives, {@code byte[]},
         *     lists, sets, maps, optionals, instants, durations, UUIDs and typed actor references; or an enum
         * @throws IllegalStateException if the number or the class is taken, or the class is neither record nor enum
         */
        Registrar message(int number, Class<?> type);
    }
}
