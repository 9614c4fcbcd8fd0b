# shellcheck shell=sh disable=SC2016,SC2154
# The recipe for Go. It installs the programs into bin, where a Procfile for Heroku expects them.

go_list_programs() { go list -e -buildvcs=false -f '{{if eq .Name "main"}}{{.ImportPath}}{{end}}' "$@"; }

go_build() {
  if [ ! -f go.mod ] && [ ! -f go.work ]; then
    step go mod init app
    step go mod tidy
  fi
  go_top=$([ ! -f go.mod ] || go_list_programs .)
  # Other folders often have examples and the developers' tools.
  go_programs=${PACKAGES:-$go_top $([ ! -d cmd ] || go_list_programs ./cmd/...)}
  # shellcheck disable=SC2046,SC2086 # No import path has a space.
  {
    set -- $go_programs
    [ $# -gt 0 ] || set -- $(go_list_programs $(go list -m -f '{{.Path}}/...'))
  }
  [ $# -gt 0 ] || fail "found no package main; for a site or a library give --build-command"
  export GOBIN="$app/bin"
  step go install -trimpath -buildvcs=false "$@"
  profile 'export PATH="$PWD/bin:$PATH"'
  go list -buildvcs=false -f '{{.Target}}' "$@" | sed 's|.*/||' >"$TMPDIR/programs"
  default_program bin "$([ -z "$go_top" ] || basename "$(go list -buildvcs=false -f '{{.Target}}' .)")"
}
