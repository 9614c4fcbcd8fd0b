package io.lazuli.fabric;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.spec.agent.UnsavedPath;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Says for each path that an update would delete how to keep it. Pure. */
final class LossAdvice {

    private static final int MAX_PATHS_PER_ROLE = 30;
    private static final int MAX_NAME_CHARS = 40;
    private static final Pattern REFUSED_IN_FLAG = Pattern.compile("[,:=$*\\\\]|^ | $");

    private final String role;
    private final Optional<RoleSpec> next;
    private final boolean onlyRole;
    private final List<VolumeMount> mounts;
    private final Set<String> takenNames = new HashSet<>();

    private LossAdvice(String role, List<RoleSpec> roles) {
        this.role = role;
        this.next = roles.stream().filter(one -> one.name().equals(role) && one.isolation() == Isolation.PROCESS).findAny();
        this.onlyRole = roles.size() == 1;
        this.mounts = next.map(one -> one.options().volumes().mounts()).orElse(List.of());
        mounts.forEach(mount -> takenNames.add(mount.name()));
    }

    /** @param roles after the update */
    static List<ConfigApi.Loss> of(List<UnsavedSearch.Finding> findings, List<RoleSpec> roles) {
        Map<String, List<UnsavedPath>> byRole = new TreeMap<>();
        findings.forEach(one -> byRole.computeIfAbsent(one.key().role(), role -> new ArrayList<>()).addAll(one.paths()));
        List<ConfigApi.Loss> losses = new ArrayList<>();
        byRole.forEach((role, paths) -> {
            LossAdvice advice = new LossAdvice(role, roles);
            paths.stream().distinct().sorted(Comparator.comparing(UnsavedPath::kind).thenComparing(UnsavedPath::path))
                    .limit(MAX_PATHS_PER_ROLE)
                    .forEachOrdered(path -> losses.add(new ConfigApi.Loss(role, path.shown(), advice.remedy(path))));
        });
        return losses;
    }

    private String remedy(UnsavedPath place) {
        if (next.isEmpty()) {
            return "the next version lacks this program";
        }
        boolean isOfImage = place.path().startsWith("/");
        boolean getsVolume = mounts.stream().anyMatch(mount -> (place.path() + "/").startsWith(mount.path() + "/"));
        if (isOfImage != next.get().options().hasImage() || (isOfImage && getsVolume)) {
            return "no volume takes over files from or for an image; copy them first";
        }
        if (getsVolume && next.get().inGroup()) {
            return "no volume takes over the files of a role that joins others; first deploy the volume unshared, then share it";
        }
        if (getsVolume) {
            return "only a new volume takes over files, and only those of an instance that stays";
        }
        if (place.kind() == UnsavedPath.Kind.FILE) {
            return "no flag keeps a single file; copy it first, and let the program write it into a directory that is a volume";
        }
        if (!place.shown().equals(place.path() + "/") || REFUSED_IN_FLAG.matcher(place.path()).find()) {
            return "no flag can name this directory; copy it first, and let the program use a plainer name";
        }
        if (isOfImage) {
            return "copy it first; --volume " + argumentFor(place.path()) + " keeps what later versions write there"
                    + ", but then no update changes the image's own files in it";
        }
        return "--volume " + argumentFor(place.path()) + " keeps it" + (place.kind() == UnsavedPath.Kind.DIRECTORY ? ""
                : ", but then no update changes the package's code in it; better give the data a directory of their own");
    }

    private String argumentFor(String path) {
        String words = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        String stem = words.isEmpty() || words.length() > MAX_NAME_CHARS ? "data" : words;
        String name = stem;
        for (int number = 2; !takenNames.add(name); number++) {
            name = stem + "-" + number;
        }
        return ShellQuoting.quoteIfNeeded((onlyRole ? "" : role + ".") + name + (name.equals(path) ? "" : "=" + path));
    }
}
