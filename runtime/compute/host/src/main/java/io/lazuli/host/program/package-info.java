/**
 * Runs programs as instances. A run has three child processes of the node, each in a session of its own, so that signals from
 * the node's terminal reach none of them:
 *
 * <pre>
 * node ─ script ─▶ sh, which becomes the program ─ output ─▶ cat ─▶ node
 * node ─ names of signals ─▶ watcher (sh) ─ kill ─▶ the program's process group
 * </pre>
 *
 * <ul>
 * <li><b>The watcher kills the group when its input ends.</b> The kernel closes that pipe however the node dies. The program
 *     starts only after its watcher, and a watcher that dies is replaced. A process that leaves the group escapes it.
 * <li><b>Command and environment travel as a script through a pipe.</b> The JDK would encode them for the node's locale, and
 *     other users can read command lines. Each step uses {@code exec}, so the pid and the exit code are the program's own.
 * <li><b>Output passes through {@code cat}.</b> The JDK closes a child's pipes when that child ends. The server below a start
 *     script would then die of SIGPIPE while it shuts down.
 * <li><b>Each run has the package's files in its working directory</b> ({@code ProgramFiles}). Relative paths work, and no run
 *     can change the files of another. A jar that runs itself is not unpacked.
 * <li><b>A web program is Ready when one of its processes owns the listening socket.</b> Otherwise requests could go to a
 *     stranger. Without Linux' {@code /proc} the port must refuse connections before the start and accept them after it.
 * <li><b>A program inherits only a few of the node's variables</b> ({@code RoleEnvironment}). It runs as the node's user.
 * <li><b>In a {@code Sandbox} the shell runs below bubblewrap.</b> The script is read inside, so bubblewrap sees no setting.
 * <li><b>An image has other processes</b> ({@code ImageProgram}, and the package {@code container}), but the same life cycle.
 * </ul>
 */
package io.lazuli.host.program;
