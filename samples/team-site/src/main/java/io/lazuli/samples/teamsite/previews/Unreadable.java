package io.lazuli.samples.teamsite.previews;

/** A file is past a limit, or closed to the site. The message goes on after "because". */
final class Unreadable extends RuntimeException {

    Unreadable(String cause) {
        super(cause, null, false, false);
    }
}
