package io.lazuli.host.container;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceEntrypointTest {

    /** An image that has one file, to which /sbin/init is a link. */
    private record OneFile(String file) implements ServiceEntrypoint.ImageFiles {

        @Override
        public String resolve(String path) {
            return path.equals("/sbin/init") ? file : path;
        }

        @Override
        public boolean exists(String path) {
            return path.equals(file);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /init                                    | /package/admin/s6-overlay | s6-overlay []
            /init,app                                | /etc/s6/init/init-stage1  | s6-overlay [app]
            /init                                    | /init                     | unknown
            /app/init                                | /etc/s6-overlay           | unknown
            /sbin/tini,-g,-p,SIGKILL,--,/init        | /etc/s6-overlay           | s6-overlay []
            dumb-init,--rewrite,15:3,supervisord,-n  | /other                    | supervisord []
            tini,--                                  | /etc/s6-overlay           | unknown
            tini,--,docker-entrypoint.sh             | /other                    | unknown
            /sbin/my_init,--quiet,--,setuser,app     | /other                    | my_init [setuser, app]
            /sbin/my_init,--skip-runit,--            | /other                    | unknown
            /usr/bin/runsvdir,-P,/etc/service        | /other                    | runsvdir []
            /sbin/init                               | /usr/lib/systemd/systemd  | systemd []
            /sbin/init                               | /bin/busybox              | unknown
            /bin/sh,-c,exec /init server             | /etc/s6-overlay           | s6-overlay []
            /bin/sh,-c,supervisord -v && exec server | /other                    | unknown
            supervisorctl                            | /other                    | unknown
            """)
    void onlyWhatIsKnownToStartServicesIsRecognized(String entrypoint, String file, String expected) throws IOException {
        assertEquals(expected, ServiceEntrypoint.of(List.of(entrypoint.split(",")), new OneFile(file))
                .map(found -> found.supervisor() + " " + found.rest()).orElse("unknown"));
    }
}
