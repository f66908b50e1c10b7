// @ts-check
/** Waits until a service runs on other nodes than before, and reports it. A real program would update DNS, and go on. */
import { open } from 'metronome';

const cluster = await open();

/** The nodes of each service that is running. */
async function places() {
  const services = await cluster.get('services');
  return new Map(services.filter(({ state }) => state === 'running').map(({ id, nodes }) => [id, nodes]));
}

try {
  // The stream begins before the first reading, so that no failover can fall between the two.
  const events = cluster.events();
  const before = await places();
  console.log(`watching ${before.size} services`);
  for await (const { kind, text } of events) {
    if (kind === 'lost' || kind === 'fenced') console.log(text);
    if (kind !== 'transition-end') continue;
    const moved = [...(await places())].filter(([id, nodes]) => before.has(id) && before.get(id) !== nodes);
    for (const [id, nodes] of moved) console.log(`${id} moved from ${before.get(id)} to ${nodes}`);
    if (moved.length > 0) break;
  }
} finally {
  await cluster.close();
}
