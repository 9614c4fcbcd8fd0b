package io.lazuli.database.recover;

import io.lazuli.database.catalog.Catalog;
import io.lazuli.database.catalog.CatalogEntry;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which databases a recovered cloud should have. The catalog and each copy may be of any age. Pure. */
final class Survivors {

    private Survivors() {}

    /**
     * Returns the newest definition of each, sorted by name.
     *
     * @param ofCopies what the copies were told last
     */
    static List<Definition> of(Catalog catalog, List<Definition> ofCopies) {
        BinaryOperator<Definition> newer = BinaryOperator.maxBy(Comparator.comparingLong(Definition::serial));
        // The catalog has seen all up to its serial. What it lacks of that was deleted.
        Map<String, Definition> byId = Stream.concat(catalog.entries().stream().map(CatalogEntry::definition),
                        ofCopies.stream().filter(definition -> definition.serial() > catalog.serial()))
                .collect(Collectors.toMap(Definition::id, Function.identity(), newer));
        return List.copyOf(byId.values().stream().filter(definition -> definition.life() == Life.LIVE)
                .collect(Collectors.toMap(Definition::name, Function.identity(), newer, TreeMap::new)).values());
    }
}
