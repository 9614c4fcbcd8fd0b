"""Plays a person at a terminal: terminal.py exit|terminate COMMAND..., where the command opens bash."""
import fcntl
import os
import pty
import select
import struct
import subprocess
import sys
import termios

TIMEOUT_SECONDS = 90
master, slave = pty.openpty()
screen = b""


def resize(rows, columns):
    fcntl.ioctl(master, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))


def expect(typed, shown):
    global screen
    os.write(master, typed.encode())
    while shown.encode() not in screen:
        assert select.select([master], [], [], TIMEOUT_SECONDS)[0], f"no {shown!r} in {screen[-2000:]!r}"
        screen += os.read(master, 65536)
    screen = screen.split(shown.encode(), 1)[1]


resize(31, 101)
modes = termios.tcgetattr(slave)
client = subprocess.Popen(
    sys.argv[2:], stdin=slave, stdout=slave, stderr=slave, env=dict(os.environ, TERM="vt100"),
    start_new_session=True, preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))
try:
    expect("", "bash-")
    assert not termios.tcgetattr(slave)[3] & (termios.ECHO | termios.ICANON | termios.ISIG), "the terminal is not raw"
    expect("echo $TERM $(stty size) private-word\r", "vt100 31 101 private-word\r\n")
    resize(40, 120)
    expect("until [ \"$(stty size)\" != '31 101' ]; do sleep 0.1; done; stty size\r", "40 120\r\n")
    expect("yes flood$((1 + 1))\r", "flood2\r\n")
    expect("\x03", "bash-")
    expect("echo code $?\r", "code 130\r\n")
    if sys.argv[1] == "exit":
        expect("exit 7\r", "exit")
    else:
        client.terminate()
    assert client.wait(TIMEOUT_SECONDS) == (7 if sys.argv[1] == "exit" else 143), client.returncode
    assert termios.tcgetattr(slave) == modes, "the terminal was not restored"
finally:
    client.kill()
