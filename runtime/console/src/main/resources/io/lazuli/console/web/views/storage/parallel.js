/** Runs `action` for each item, at most `limit` at once. After a failure it starts no more, waits for the others and throws it. */
export async function inParallel(items, limit, action) {
  const remaining = items[Symbol.iterator]();
  const failures = [];
  const work = async () => {
    for (let next = remaining.next(); !next.done && failures.length === 0; next = remaining.next()) await action(next.value);
  };
  await Promise.all(Array.from({ length: limit }, () => work().catch(error => failures.push(error))));
  if (failures.length > 0) throw failures[0];
}
