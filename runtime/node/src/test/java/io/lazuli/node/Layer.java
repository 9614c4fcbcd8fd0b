package io.lazuli.node;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The layers of the product, from the bottom. A module's folder decides its layer. */
enum Layer {
    BASE("runtime/base"),
    SDK("runtime/sdk"),
    ENGINE("storage/engine"),
    PLATFORM("runtime/platform"),
    COMPUTE("runtime/compute"),
    SERVICES("runtime/services", "storage/services"),
    CLIENT("runtime/client"),
    NODE("runtime/node");

    private final List<String> folders;

    Layer(String... folders) {
        this.folders = List.of(folders);
    }

    List<MavenModule> modules() {
        return MavenModule.all().stream().filter(module -> folders.stream().anyMatch(module::isIn)).toList();
    }

    /** Matches the main classes of the layer's modules, and arrays of them. */
    DescribedPredicate<JavaClass> classes() {
        Set<String> names = modules().stream().flatMap(module -> module.classNames().stream()).collect(Collectors.toSet());
        return DescribedPredicate.describe("are in the layer " + this,
                type -> names.contains(type.getBaseComponentType().getName()));
    }
}
