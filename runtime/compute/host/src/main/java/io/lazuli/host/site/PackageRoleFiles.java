package io.lazuli.host.site;

import io.lazuli.packing.RoleFinder;
import io.lazuli.packing.ZipIndex;
import io.lazuli.packing.ZipSource;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** Tells which files of a package can declare its roles. It reads only the list of entries, and blocks. */
public final class PackageRoleFiles {

    private PackageRoleFiles() {}

    /** Each is named as {@link RoleFinder#roleFileAt} names it. */
    public static Set<String> of(ZipSource zip) throws IOException {
        Set<String> found = new HashSet<>();
        ZipIndex.read(zip, false, (path, entry) -> RoleFinder.roleFileAt(path).ifPresent(found::add));
        return found;
    }
}
