"""crate_repository.py FOLDER URL: packs Debian's crates as a sparse registry of Cargo that asks for a password."""
import hashlib
import json
import pathlib
import sys
import tarfile
import tomllib

folder, url = pathlib.Path(sys.argv[1]), sys.argv[2]
(folder / "crates").mkdir(parents=True)
(folder / "config.json").write_text(json.dumps({"dl": url + "crates/{crate}-{version}", "auth-required": True}))
for source in pathlib.Path("/usr/share/cargo/registry").iterdir():
    manifest = tomllib.loads((source / "Cargo.toml").read_text())
    name, version = manifest["package"]["name"], manifest["package"]["version"]
    crate = folder / "crates" / f"{name}-{version}"
    with tarfile.open(crate, "w:gz", compresslevel=1, dereference=True) as out:
        out.add(source, crate.name)
    needs = [{"name": key, "package": need.get("package"), "req": need["version"], "features": need.get("features", []),
              "optional": need.get("optional", False), "default_features": need.get("default-features", True),
              "target": target, "kind": kind}
             for target, table in [(None, manifest), *manifest.get("target", {}).items()]
             for kind, section in [("normal", "dependencies"), ("build", "build-dependencies")]
             for key, written in table.get(section, {}).items()
             for need in [written if isinstance(written, dict) else {"version": written}] if "version" in need]
    entry = folder / (f"3/{name[0]}" if len(name) == 3 else f"{name[:2]}/{name[2:4]}" if len(name) > 3 else str(len(name))) / name
    entry.parent.mkdir(parents=True, exist_ok=True)
    with entry.open("a") as out:
        print(json.dumps({"name": name, "vers": version, "deps": needs, "features": manifest.get("features", {}),
                          "cksum": hashlib.sha256(crate.read_bytes()).hexdigest(), "yanked": False}), file=out)
