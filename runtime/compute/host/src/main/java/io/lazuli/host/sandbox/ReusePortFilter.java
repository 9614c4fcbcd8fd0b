package io.lazuli.host.sandbox;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The seccomp filter that keeps a sandbox off the ports which the nodes of a machine share. The kernel lets any process of the
 * same user join such a port by {@code SO_REUSEPORT}. Under the filter that option is accepted without effect, so programs that
 * always set it still start. The filter also closes the ways round it: io_uring, and the calls of other architectures.
 */
final class ReusePortFilter {

    /** @param auditArch as in {@code linux/audit.h} */
    private record Abi(int auditArch, int setsockopt) {}

    /** By {@code os.arch}. All are little-endian, and none has {@code socketcall}. */
    private static final Map<String, Abi> ABIS = Map.of(
            "amd64", new Abi(0xC000003E, 54), "aarch64", new Abi(0xC00000B7, 208), "riscv64", new Abi(0xC00000F3, 208));
    private static final int IO_URING_SETUP = 425;
    private static final int FIRST_X32_CALL = 0x40000000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_REUSEPORT = 15;

    /** Offsets in {@code struct seccomp_data}. The kernel reads only the low half of these arguments, so the filter does too. */
    private static final int CALL = 0;
    private static final int ARCH = 4;
    private static final int LEVEL = 24;
    private static final int OPTION = 32;

    private static final int LOAD = 0x20;
    private static final int JUMP_IF_EQUAL = 0x15;
    private static final int JUMP_IF_AT_LEAST = 0x35;
    private static final int RETURN = 0x06;
    private static final int INSTRUCTION_BYTES = 8;

    private static final int ALLOW = 0x7FFF0000;
    private static final int SUCCEED = 0x00050000;
    private static final int FAIL_WITH_ENOSYS = SUCCEED | 38;
    private static final int KILL_PROCESS = 0x80000000;

    /** The jumps count the instructions that they skip. */
    private record Instruction(int code, int operand, int skipIfTrue, int skipIfFalse) {

        Instruction(int code, int operand) {
            this(code, operand, 0, 0);
        }
    }

    private final Path file;
    private final byte[] program;

    private ReusePortFilter(Path file, Abi abi) {
        this.file = file;
        List<Instruction> instructions = List.of(
                new Instruction(LOAD, ARCH),
                new Instruction(JUMP_IF_EQUAL, abi.auditArch(), 1, 0),
                new Instruction(RETURN, KILL_PROCESS),
                new Instruction(LOAD, CALL),
                new Instruction(JUMP_IF_AT_LEAST, FIRST_X32_CALL, 1, 0),
                new Instruction(JUMP_IF_EQUAL, IO_URING_SETUP, 0, 1),
                new Instruction(RETURN, FAIL_WITH_ENOSYS),
                new Instruction(JUMP_IF_EQUAL, abi.setsockopt(), 0, 5),
                new Instruction(LOAD, LEVEL),
                new Instruction(JUMP_IF_EQUAL, SOL_SOCKET, 0, 3),
                new Instruction(LOAD, OPTION),
                new Instruction(JUMP_IF_EQUAL, SO_REUSEPORT, 0, 1),
                new Instruction(RETURN, SUCCEED),
                new Instruction(RETURN, ALLOW));
        ByteBuffer bytes = ByteBuffer.allocate(instructions.size() * INSTRUCTION_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        instructions.forEach(one -> bytes.putShort((short) one.code()).put((byte) one.skipIfTrue()).put((byte) one.skipIfFalse())
                .putInt(one.operand()));
        this.program = bytes.array();
    }

    /** It is empty for a processor whose system calls are not known here. */
    static Optional<ReusePortFilter> at(Path file, String processor) {
        return Optional.ofNullable(ABIS.get(processor)).map(abi -> new ReusePortFilter(file, abi));
    }

    /** Writes the file unless it is sound. It blocks. */
    synchronized void store() throws IOException {
        if (Files.notExists(file) || !Arrays.equals(Files.readAllBytes(file), program)) {
            Files.createDirectories(file.getParent());
            DurableFiles.moveInto(Files.write(file.resolveSibling(file.getFileName() + ".new"), program), file);
        }
    }

    /** The words with which the root of a user namespace runs a command under the filter. No other standard tool loads one. */
    List<String> prefix(Path bubblewrap) {
        return Stream.concat(command(bubblewrap).stream(), Stream.of("--dev-bind", "/", "/", "--cap-add", "ALL", "--")).toList();
    }

    /** Java passes no further descriptor to a process. So a shell opens the file, and then becomes bubblewrap. */
    List<String> command(Path bubblewrap) {
        return List.of("/bin/sh", "-c", "exec \"$@\" 3<\"$0\"", file.toString(), bubblewrap.toString(), "--seccomp", "3");
    }
}
