package io.lazuli.host.container;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The file {@code status} of a process, see proc(5). It is empty for one that is gone. */
record ProcessStatus(String text) {

    private static final int HEXADECIMAL = 16;

    /** Blocks. */
    static ProcessStatus of(ProcessHandle process) {
        return new ProcessStatus(read(process, "status"));
    }

    /** A file of the process; empty if it is gone or hidden. Blocks. */
    static String read(ProcessHandle process, String file) {
        try {
            String content = Files.readString(Path.of("/proc/" + process.pid(), file), StandardCharsets.ISO_8859_1);
            return process.isAlive() ? content : "";
        } catch (IOException gone) {
            return "";
        }
    }

    /** A process whose first thread has ended looks like a zombie. */
    boolean isRunning() {
        return !text.isEmpty() && !(field("State").startsWith("Z") && field("Threads").equals("1"));
    }

    boolean isRunnable() {
        return field("State").startsWith("R");
    }

    boolean isSleeping() {
        return field("State").startsWith("S");
    }

    /** Whether it is pid 1 of its namespace. */
    boolean isInit() {
        return field("NSpid").endsWith("\t1");
    }

    /** Whether it has this pid in the namespace above its own. */
    boolean hasOuterPid(String pid) {
        return field("NSpid").matches(".*\t" + pid + "\t[0-9]+");
    }

    boolean catches(int signal) {
        return isIn("SigCgt", signal);
    }

    boolean blocksOrIgnores(int signal) {
        return isIn("SigBlk", signal) || isIn("SigIgn", signal);
    }

    private boolean isIn(String mask, int signal) {
        return new BigInteger("0" + field(mask), HEXADECIMAL).testBit(signal - 1);
    }

    private String field(String name) {
        return Stream.of(text.split("\n")).filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip()).findFirst().orElse("");
    }
}
