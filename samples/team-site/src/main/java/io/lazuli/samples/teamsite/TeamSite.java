package io.lazuli.samples.teamsite;

import io.lazuli.samples.teamsite.base.Settings;
import java.time.Clock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** The web role: an ordinary Spring Boot program. It keeps nothing in memory that another instance would miss. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class TeamSite {

    public static void main(String[] arguments) {
        SpringApplication.run(TeamSite.class, arguments);
    }

    @Bean
    Settings settings() {
        return Settings.ofProgram();
    }

    @Bean
    Clock clock(Settings settings) {
        return settings.clock();
    }
}
