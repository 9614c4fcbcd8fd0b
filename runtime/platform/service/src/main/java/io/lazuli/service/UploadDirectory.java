package io.lazuli.service;

import java.nio.file.Path;

/**
 * Where the management API keeps an upload, unless a setting says otherwise. The system's directory for temporary files may be in
 * memory, and keeps what a crash leaves there.
 */
public record UploadDirectory(Path path) {}
