package io.lazuli.packing.hocon;

import com.typesafe.config.ConfigException;

/** A text is beyond the {@link HoconLimits}. Its message names the limit. */
public final class HoconLimitException extends ConfigException {

    private static final long serialVersionUID = 1;

    HoconLimitException(String origin, String problem) {
        super(origin + ": " + problem);
    }
}
