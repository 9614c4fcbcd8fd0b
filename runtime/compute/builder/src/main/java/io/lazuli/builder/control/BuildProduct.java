package io.lazuli.builder.control;

import java.util.List;
import java.util.Map;

/** What a build has stored: a package, or images by the names of its targets. The names of the components are stored. */
record BuildProduct(String packageDigest, List<String> notes, Map<String, Image> images) {

    record Image(String digest, Map<String, String> manifests, List<String> volumes, List<Integer> exposedPorts) {}
}
