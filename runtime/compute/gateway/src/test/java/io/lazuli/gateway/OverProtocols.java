package io.lazuli.gateway;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/** A test of a {@link GatewayFixture} that runs with clients of both protocols. See also {@link AlsoHttp2Instances}. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(ProtocolInvocations.class)
@interface OverProtocols {

    /** Why the client must speak HTTP/1, if it must. */
    String http1Client() default "";

    /** Why the instance must speak HTTP/1, if it must. */
    String http1Instance() default "";
}
