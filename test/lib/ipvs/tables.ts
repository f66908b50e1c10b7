/** Random virtual server tables. */
import { portOf, writeTable } from '../../../lib/ipvs/commands.js';
import type { Forwarding, RealServer, ServiceId, Table, VirtualServer } from '../../../lib/ipvs/table.js';
import { fc } from '../../harness/property.js';

const FORWARDING: readonly Forwarding[] = ['gate', 'masq', 'ipip'];
const SCHEDULERS = ['rr', 'wrr', 'wlc', 'sh', 'dh', 'fo'];

const identity = fc.record({
  protocol: fc.constantFrom('tcp' as const, 'udp' as const, 'fwm' as const),
  family: fc.constantFrom(4 as const, 6 as const),
  last: fc.integer({ min: 1, max: 2 }),
  port: fc.integer({ min: 80, max: 82 }),
});

const serverOf = (service: ServiceId): fc.Arbitrary<RealServer> =>
  fc
    .record({
      last: fc.integer({ min: 1, max: 4 }),
      port: fc.integer({ min: 80, max: 81 }),
      forwarding: fc.constantFrom(...FORWARDING),
      weight: fc.integer({ min: 0, max: 6 }),
      upper: fc.constantFrom(0, 100),
    })
    .map(({ last, port, forwarding, weight, upper }) => ({
      address: service.family === 6 ? `2001:db8:1::${last}` : `10.1.0.${last}`,
      port: portOf(service, forwarding, port),
      forwarding,
      weight,
      upper,
      lower: 0,
    }));

const services: fc.Arbitrary<VirtualServer> = identity.chain(({ protocol, family, last, port }) => {
  const address = protocol === 'fwm' ? '' : family === 6 ? `2001:db8::${last}` : `10.0.0.${last}`;
  const id: ServiceId = { protocol, family, address, port };
  return fc
    .record({
      scheduler: fc.constantFrom(...SCHEDULERS),
      stays: fc.boolean(),
      servers: fc.uniqueArray(serverOf(id), { maxLength: 4, selector: (one) => `${one.address} ${one.port}` }),
    })
    .map(({ scheduler, stays, servers }) => ({ ...id, scheduler, servers, ...(stays && { persistent: 300 }) }));
});

export const tables: fc.Arbitrary<Table> = fc.uniqueArray(services, {
  maxLength: 4,
  selector: ({ protocol, family, address, port }) => `${protocol} ${family} ${address} ${port}`,
});

/** A table as text that does not depend on its order. */
export const inOrder = (table: Table): string =>
  writeTable(table)
    .map((words) => words.join(' '))
    .toSorted()
    .join('\n');
