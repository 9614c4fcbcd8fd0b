package io.lazuli.host.unsaved;

import java.util.Set;
import java.util.regex.Pattern;

/** Knows the caches, temporary files, logs and installed dependencies that nobody misses. Pure. */
final class DisposableFiles {

    private static final Pattern DIRECTORY_NAME = Pattern.compile("""
            (.*[._-])?caches? | \\.?te?mp | _?logs? | pids | sockets | hsperfdata_.* | \\.(X11|ICE|font)-unix
            | __pycache__ | \\.?venv | site-packages | staticfiles | \\.gunicorn | .*\\.egg-info
            | node_modules | \\.(npm|yarn|pnpm-store|node-gyp|bun|pm2|next|nuxt|svelte-kit|turbo|vite)
            | \\.(m2|gradle|javacpp|openjfx|bundle|gem|cargo|composer|dotnet|fontconfig|pki)
            """, Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);
    private static final Set<String> DIRECTORY_PATHS = Set.of("vendor", "public/assets", "public/packs", "public/plugin_assets",
            "storage/framework", "~/.java/fonts", "~/.config/configstore", "~/.config/nextjs-nodejs");
    private static final Pattern FILE_NAME = Pattern.compile("""
            .*\\.(pid|sock|lock|lck|tmp|temp|swp|pyc|pyo|cache|hprof|tsbuildinfo) | .*\\.log([.-][0-9.-]+)?(\\.gz)?
            | .*-shm | pid | nohup\\.out | core(\\.[0-9]+)? | package-lock\\.json | celerybeat-schedule.*
            | \\.(java|attach)_pid[0-9]+ | \\..*_history | \\.wget-hsts | \\.rnd | \\.X[0-9]+-lock
            """, Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

    private DisposableFiles() {}

    static boolean isDirectory(String path, String name) {
        return DIRECTORY_PATHS.contains(path) || DIRECTORY_NAME.matcher(name).matches();
    }

    static boolean isFile(String name) {
        return FILE_NAME.matcher(name).matches();
    }
}
