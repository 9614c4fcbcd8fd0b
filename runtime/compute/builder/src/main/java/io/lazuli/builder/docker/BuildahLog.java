package io.lazuli.builder.docker;

import io.lazuli.packing.dockerfile.BuildahInputs;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Passes on the output of a build with the names that its Dockerfile has, and notes the images of its steps. */
final class BuildahLog implements Consumer<String> {

    /** A step's own output may lack its last line break. */
    private static final Pattern STEP_IMAGE = Pattern.compile("--> ([0-9a-f]{11,64})$");
    /** The warning is wrong for all but the first name of an ARG. */
    private static final Pattern NOISE = Pattern.compile("\\[Warning] one or more build args were not consumed.*|"
            + "(\\[[0-9/]+] )?COMMIT localhost/\\S+|Successfully tagged localhost/\\S+|[0-9a-f]{64}");
    private static final Pattern CACHE_HIT = Pattern.compile("(?<=^--> Using cache) [0-9a-f]{64}");
    private static final int MAX_STEPS = 2_000;

    private final Map<String, BuildahInputs.LocalImage> images;
    private final Consumer<String> log;
    private final Set<String> stepImages = ConcurrentHashMap.newKeySet();
    /** It is held back, because the build may go on. */
    private final AtomicReference<Optional<UnmatchedError>> unmatched = new AtomicReference<>(Optional.empty());
    private volatile boolean committed;

    BuildahLog(Map<String, BuildahInputs.LocalImage> images, Consumer<String> log) {
        this.images = images;
        this.log = log;
    }

    @Override
    public void accept(String line) {
        Matcher step = STEP_IMAGE.matcher(line);
        Optional<UnmatchedError> error = UnmatchedError.parse(line);
        if (error.isPresent()) {
            unmatched.getAndSet(error).map(UnmatchedError::line).ifPresent(this::show);
        } else if (step.find()) {
            if (stepImages.size() < MAX_STEPS) {
                stepImages.add(step.group(1));
            }
            committed = true;
            Optional.of(line.substring(0, step.start())).filter(rest -> !rest.isEmpty()).ifPresent(log);
        } else if (!NOISE.matcher(line).matches() || !(committed || line.contains("COMMIT"))) {
            committed = false;
            show(line);
        }
    }

    void show(String line) {
        String named = CACHE_HIT.matcher(line).replaceFirst("");
        for (Map.Entry<String, BuildahInputs.LocalImage> image : images.entrySet()) {
            named = named.replace(image.getValue().id(), image.getKey());
        }
        log.accept(named);
    }

    /** The error that has been held back since the last call. */
    Optional<UnmatchedError> takeUnmatched() {
        return unmatched.getAndSet(Optional.empty());
    }

    /** The starts of their ids. */
    Set<String> stepImages() {
        return stepImages;
    }
}
