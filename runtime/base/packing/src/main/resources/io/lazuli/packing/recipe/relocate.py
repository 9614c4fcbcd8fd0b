"""Makes a virtual environment a base of user packages, which works at any path. The current directory is the application."""
import os
import re
import shlex
import shutil
import sys
from pathlib import Path

base = Path(sys.argv[1])
name = "python%d.%d" % sys.version_info[:2]
packages = base / "lib" / name / "site-packages"
(base / "pyvenv.cfg").unlink()
if (base / "borrowed").exists():
    shutil.rmtree(base / "borrowed")
    (packages / "borrowed.pth").unlink()
# The builds of Python for macOS look there.
(base / "lib" / "python").symlink_to(name)

# For a path that is long or has spaces, installers write three lines that start a shell first.
shebang = re.compile(rb"\A#!(?:/bin/sh\n'''exec'.*\n' '''|.*/bin/python[0-9.]*)\n")
for script in list((base / "bin").iterdir()):
    if script.is_symlink() or script.name.lower().startswith("activate"):
        script.unlink()
    elif script.is_file():
        script.write_bytes(shebang.sub(b"#!/usr/bin/env python3\n", script.read_bytes()))

# The libraries fit only this minor version. Another node may have it at another path.
interpreter = shlex.quote(os.path.join(os.path.dirname(os.path.realpath(sys.executable)), name))
for alias in ("python", "python3"):
    (base / "bin" / alias).write_text(f'#!/bin/sh\n[ ! -x {interpreter} ] || exec {interpreter} "$@"\nexec {name} "$@"\n')
    (base / "bin" / alias).chmod(0o755)

# Editable installs name the directory of the build.
application = os.path.relpath(".", packages)
for paths in packages.glob("*.pth"):
    paths.write_text(re.sub("(?m)^" + re.escape(os.getcwd()), application, paths.read_text()))
for finder in packages.glob("__editable__*_finder.py"):
    finder.write_text(finder.read_text().replace("'" + os.getcwd(), f"str(Path(__file__).parent) + '/{application}"))
