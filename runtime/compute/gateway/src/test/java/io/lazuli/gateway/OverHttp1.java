package io.lazuli.gateway;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;

/** A test of something that only HTTP/1 has. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Test
@interface OverHttp1 {

    String WEBSOCKET = "WebSockets stay on HTTP/1.1";

    /** The reason. */
    String value();
}
