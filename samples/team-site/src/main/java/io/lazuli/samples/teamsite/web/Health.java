package io.lazuli.samples.teamsite.web;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Does not ask the database: while that fails over, the instances must stay to say so. */
@RestController
@Anonymous
final class Health {

    @GetMapping("/health")
    String health() {
        return "ok";
    }
}
