// private-registry.mjs UPSTREAM: serves that registry on loopback with server.key and server.pem, until its input ends.
// It prints its address first. The library 'private-library' exists only here, as private-library.tgz.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";

const upstream = process.argv[2].replace(/\/*$/, "/");
const library = readFileSync("private-library.tgz");
let address;

async function answer(request) {
  const path = request.url.slice(1);
  if (path === "private-library") {
    const dist = {
      tarball: `${address}private-library/-/private-library-1.0.0.tgz`,
      shasum: createHash("sha1").update(library).digest("hex"),
      integrity: `sha512-${createHash("sha512").update(library).digest("base64")}`,
    };
    return Response.json({ name: path, "dist-tags": { latest: "1.0.0" }, time: { "1.0.0": "2020-01-01T00:00:00Z" },
      versions: { "1.0.0": { name: path, version: "1.0.0", dist } } });
  }
  if (path.startsWith("private-library/")) return new Response(library);
  const reply = await fetch(upstream + path, { headers: { accept: request.headers.accept ?? "*/*" } });
  return path.endsWith(".tgz") ? reply : new Response((await reply.text()).replaceAll(upstream, address), reply);
}

const server = createServer({ key: readFileSync("server.key"), cert: readFileSync("server.pem") }, async (request, response) => {
  try {
    const reply = await answer(request);
    response.writeHead(reply.status, { "content-type": reply.headers.get("content-type") ?? "application/octet-stream" });
    for await (const chunk of reply.body) response.write(chunk);
    response.end();
  } catch (failure) {
    response.destroy(failure);
  }
}).listen(0, "127.0.0.1", () => {
  address = `https://127.0.0.1:${server.address().port}/`;
  console.log(address);
});
process.stdin.on("end", () => process.exit()).resume();
