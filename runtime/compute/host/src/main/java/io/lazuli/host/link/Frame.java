package io.lazuli.host.link;

import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;

/** What travels on a {@link Link}. The asking side numbers its requests. */
sealed interface Frame {

    record Asked(long number, Request request) implements Frame {}

    record Answered(long number, Reply reply) implements Frame {}

    record Failed(long number, String message) implements Frame {}
}
