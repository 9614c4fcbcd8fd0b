package orders;

import com.zaxxer.hikari.HikariDataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A Spring Boot program without any configuration. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public class Orders {

    private final HikariDataSource pool;

    Orders(HikariDataSource pool) {
        this.pool = pool;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Orders.class, arguments);
    }

    /** Answers the login. Each order logs in anew, because an open connection would outlive its password. */
    @PostMapping("/orders")
    String order() {
        pool.getHikariPoolMXBean().softEvictConnections();
        return new JdbcTemplate(pool).queryForObject("insert into orders default values returning login", String.class);
    }
}
