package io.lazuli.node;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.jar.JarFile;

/**
 * The context class loader of a node's process. Pekko compares the versions of its modules at each start, for which it opens all
 * jars again and verifies the signed ones, and no setting turns that off. The tests make this check for the same jars.
 */
final class ManifestHidingLoader extends ClassLoader {

    static {
        registerAsParallelCapable();
    }

    ManifestHidingLoader() {
        super(ManifestHidingLoader.class.getClassLoader());
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return name.equals(JarFile.MANIFEST_NAME) ? Collections.emptyEnumeration() : super.getResources(name);
    }
}
