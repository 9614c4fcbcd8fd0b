# shellcheck shell=sh disable=SC2016,SC2154
# The recipe for Python. It installs into a virtual environment, which relocate.py then frees from its path.

python_prepare() {
  python_base=$(python3 -c 'import sys; print(sys.executable)')
  export VIRTUAL_ENV="$app/$tools/python" PIP_DISABLE_PIP_VERSION_CHECK=1 PIP_NO_INPUT=1 PIP_PROGRESS_BAR=off PYTHONUNBUFFERED=1
  # With this, compiled modules are checked by their hash. A package keeps no times.
  export SOURCE_DATE_EPOCH="${SOURCE_DATE_EPOCH:-315532800}"
  export UV_PROJECT_ENVIRONMENT="$VIRTUAL_ENV" UV_PYTHON="$VIRTUAL_ENV" UV_LINK_MODE=copy UV_COMPILE_BYTECODE=1
  python_environment "$VIRTUAL_ENV"
  export PATH="$VIRTUAL_ENV/bin:$PATH"
}

# It borrows the pip of the toolchain. That saves seconds, and needs no ensurepip, which Debian ships apart.
python_environment() {
  if python_pip=$("$python_base" -c 'import pip; print(pip.__path__[0])' 2>/dev/null); then
    "$python_base" -m venv --without-pip "$1"
    mkdir "$1/borrowed"
    ln -s "$python_pip" "$1/borrowed/pip"
    (cd "$1"/lib/python*/site-packages && echo ../../../borrowed >borrowed.pth)
    printf '%s\n' '#!/bin/sh' 'exec "${0%/*}/python3" -m pip "$@"' >"$1/bin/pip"
    chmod +x "$1/bin/pip"
    ln -s pip "$1/bin/pip3"
  elif ! "$python_base" -m venv "$1" >"$TMPDIR/errors" 2>&1; then
    case $python_list$python_libraries in
      '' | Pipfile) "$python_base" -m venv --clear --without-pip "$1" ;;
      *)
        cat "$TMPDIR/errors"
        fail "the toolchain has Python, but no pip; Debian's package is python3-pip"
        ;;
    esac
  fi
}

# Such a tool stays apart from the application's libraries.
python_tool() {
  if ! has "$1"; then
    python_environment "$HOME/python-tool"
    step "$HOME/python-tool/bin/pip" install --quiet "$1" || return
    PATH="$PATH:$HOME/python-tool/bin"
  fi
}

# Heroku makes such a file executable, and lets bash run one that names no interpreter. Its variables are all in the environment.
python_hook() (
  [ -f "$1" ] || exit 0
  export BUILD_DIR="$app" CACHE_DIR="$cache" ENV_DIR="$TMPDIR/no-variables"
  mkdir -p "$ENV_DIR"
  chmod +x "$1"
  printf '$ %s\n' "$1"
  "$(command -v bash || echo sh)" -c '"$0"' "$1" ||
    fail "$1 has failed. A build has no database, and only the settings of --build-set and --build-secret."
)

python_build() {
  python_hook bin/pre_compile
  case $python_list in
    requirements.txt) step pip install -r requirements.txt ;;
    pyproject.toml)
      printf '%s' "$python_libraries" >"$TMPDIR/requirements.txt"
      step pip install -r "$TMPDIR/requirements.txt"
      ;;
    uv.lock) python_install_by_uv ;;
    Pipfile.lock)
      python_tool pipenv
      python_run_pipenv sync
      ;;
    Pipfile) python_install_unlocked_pipfile ;;
    '') if [ -n "$python_libraries" ]; then
      warn "there is no requirements.txt, so the only libraries are the newest $python_libraries and its server"
      step pip install "$python_libraries"
    fi ;;
    poetry.lock)
      python_tool poetry
      step poetry install --only main --no-root --no-interaction
      ;;
  esac
  if $python_installs_itself; then step pip install .; fi
  if $is_site && [ -f mkdocs.yml ]; then step mkdocs build; fi
  if [ -n "$python_manage" ] && [ -e "$VIRTUAL_ENV/bin/django-admin" ]; then python_collect_static_files; fi
  python_hook bin/post_compile
}

python_run_pipenv() {
  [ -z "$PIP_INDEX_URL" ] || export PIPENV_PYPI_MIRROR="$PIP_INDEX_URL"
  step pipenv "$@"
}

# The machine may have the libraries, so a source with roles builds without them.
python_install_unlocked_pipfile() {
  warn "there is no Pipfile.lock, so each build takes the newest versions that the Pipfile allows"
  if python_tool pipenv && python_run_pipenv install; then return 0; fi
  $has_roles || [ -f pyproject.toml ] || fail "the libraries of the Pipfile could not be installed"
  warn "the Pipfile is passed over, because its libraries could not be installed"
}

# The lock file has addresses, which lead past a mirror. Its hashes keep a public library from replacing a private one.
python_install_by_uv() {
  python_tool uv
  if [ -z "$PIP_INDEX_URL" ]; then
    step uv sync --frozen --no-dev --no-install-project --no-editable --inexact
  else
    step uv export --quiet --frozen --no-dev --no-emit-project --no-editable --output-file "$TMPDIR/locked.txt"
    export UV_DEFAULT_INDEX="$PIP_INDEX_URL"
    step uv pip install --no-deps -r "$TMPDIR/locked.txt"
  fi
}

python_collect_static_files() {
  case $DISABLE_COLLECTSTATIC in '' | 0 | [Ff]alse) ;; *) return 0 ;; esac
  if step python "./$python_manage" collectstatic --noinput 2>"$TMPDIR/errors"; then
    cat "$TMPDIR/errors"
  elif grep -q "without having set the STATIC_ROOT\|Unknown command: 'collectstatic'" "$TMPDIR/errors" &&
    python "./$python_manage" diffsettings >/dev/null 2>>"$TMPDIR/errors"; then
    echo "No static files are collected: the settings lack STATIC_ROOT or django.contrib.staticfiles."
  else
    cat "$TMPDIR/errors"
    fail "collectstatic has failed. A build has no database, and only the settings of --build-set and --build-secret." \
      "--build-set DISABLE_COLLECTSTATIC=1 skips this step."
  fi
}

python_finish() {
  case $web_line in gunicorn* | uvicorn*) [ -e "$VIRTUAL_ENV/bin/${web_line%% *}" ] || step pip install "${web_line%% *}" ;; esac
  "$python_base" -I -c "$python_relocate" "$VIRTUAL_ENV"
  profile 'export PYTHONUSERBASE="$PWD/'"$tools"'/python" PYTHONUNBUFFERED="${PYTHONUNBUFFERED-1}"' \
    'export PATH="$PYTHONUSERBASE/bin:$PATH" PYTHONPATH="${PYTHONPATH:-$PWD}"'
  # Otherwise gunicorn and uvicorn learn of HTTPS only from a gateway on loopback.
  profile 'export FORWARDED_ALLOW_IPS="${FORWARDED_ALLOW_IPS-*}"'
  profile_listen_address
}
