// The SHA-256 of a file, which names a package. Browsers have crypto.subtle only in secure contexts, and it takes no pieces.

const PIECE_BYTES = 2 << 20;
const BLOCK_BYTES = 64;
const PRIMES = [];
for (let n = 2; PRIMES.length < 64; n++) {
  if (PRIMES.every(prime => n % prime)) PRIMES.push(n);
}

/** The first 32 bits of the fraction of a root (FIPS 180-4, 4.2.2 and 5.3.3), in integers, so that no engine rounds. */
function rootFraction(prime, degree) {
  const scaled = BigInt(prime) << (32n * degree);
  let root = 0n;
  for (let bit = 1n << 36n; bit; bit >>= 1n) {
    if ((root | bit) ** degree <= scaled) root |= bit;
  }
  return Number(BigInt.asIntN(32, root));
}

const ROUND_CONSTANTS = Int32Array.from(PRIMES, prime => rootFraction(prime, 3n));
const rotate = (word, bits) => (word >>> bits) | (word << (32 - bits));

function compress(state, blocks) {
  const w = new Int32Array(64);
  for (let offset = 0; offset < blocks.byteLength; offset += BLOCK_BYTES) {
    for (let i = 0; i < 16; i++) w[i] = blocks.getInt32(offset + 4 * i);
    for (let i = 16; i < 64; i++) {
      const x = w[i - 15], y = w[i - 2];
      w[i] = w[i - 16] + (rotate(x, 7) ^ rotate(x, 18) ^ (x >>> 3)) + w[i - 7] + (rotate(y, 17) ^ rotate(y, 19) ^ (y >>> 10));
    }
    let a = state[0], b = state[1], c = state[2], d = state[3], e = state[4], f = state[5], g = state[6], h = state[7];
    for (let i = 0; i < 64; i++) {
      const t1 = (h + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g)) + ROUND_CONSTANTS[i] + w[i]) | 0;
      const t2 = ((rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c))) | 0;
      h = g; g = f; f = e; e = (d + t1) | 0;
      d = c; c = b; b = a; a = (t1 + t2) | 0;
    }
    state[0] += a; state[1] += b; state[2] += c; state[3] += d;
    state[4] += e; state[5] += f; state[6] += g; state[7] += h;
  }
}

function padded(rest, totalBytes) {
  const bytes = new Uint8Array(Math.ceil((rest.length + 9) / BLOCK_BYTES) * BLOCK_BYTES);
  bytes.set(rest);
  bytes[rest.length] = 0x80;
  const blocks = new DataView(bytes.buffer);
  blocks.setBigUint64(bytes.length - 8, BigInt(totalBytes) * 8n);
  return blocks;
}

/** In lower-case hex. Holds one piece of the file at a time, and tells `onProgress` how many bytes are read. */
export async function sha256(file, { signal, onProgress } = {}) {
  const state = Int32Array.from(PRIMES.slice(0, 8), prime => rootFraction(prime, 2n));
  const wholeBytes = file.size - file.size % BLOCK_BYTES;
  for (let offset = 0; offset < wholeBytes; offset += PIECE_BYTES) {
    signal?.throwIfAborted();
    const end = Math.min(wholeBytes, offset + PIECE_BYTES);
    compress(state, new DataView(await file.slice(offset, end).arrayBuffer()));
    onProgress?.(end);
  }
  compress(state, padded(new Uint8Array(await file.slice(wholeBytes).arrayBuffer()), file.size));
  return Array.from(state, word => (word >>> 0).toString(16).padStart(8, '0')).join('');
}
