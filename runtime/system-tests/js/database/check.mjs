import assert from 'node:assert/strict';
import pg from 'pg';

// The pool reads the variables PGHOST, PGUSER and so on by itself.
const pool = new pg.Pool();
const client = new pg.Client({ connectionString: process.env.DATABASE_URL });
await client.connect();

const row = { title: 'Grüße \'"; 🐘', details: { tags: ['a', 'b'] }, content: Buffer.alloc(1 << 20, 'abc') };
await pool.query('create table notes (title text primary key, details jsonb, content bytea)');
const insert = { name: 'insert', text: 'insert into notes values ($1, $2, $3)', values: Object.values(row) };

await client.query('begin');
await client.query(insert);
assert.equal((await pool.query('select * from notes')).rowCount, 0);
await client.query('commit');
assert.deepEqual((await pool.query('select * from notes')).rows, [row]);
await assert.rejects(client.query(insert), { code: '23505' });

assert.equal((await pool.query('select from notes where title ilike $1', ['%GRÜßE%'])).rowCount, 1);

await client.query('listen news');
const heard = new Promise(resolve => client.once('notification', resolve));
await pool.query("notify news, 'hello'");
assert.equal((await heard).payload, 'hello');

await Promise.all([client.end(), pool.end()]);
console.log('all checks have passed');
