import t from 'tap';
import { readConfiguration } from '../../../daemon/director/configuration/configuration.js';
import { Director, type DirectorEffect, type DirectorEvent } from '../../../daemon/director/core.js';
import { changeTable, serverKey, type Table } from '../../../lib/ipvs/table.js';
import { Random } from '../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';

const names = { address: async () => undefined, port: () => undefined };
const read = (text: string) => readConfiguration(text, names);

/** A director with a fake kernel and fake servers. */
class Site {
  table: Table = [];
  readonly log: string[] = [];
  readonly broken = new Set<string>();
  readonly director = new Director();
  now = 0;

  post(event: DirectorEvent | { readonly kind: 'tick' }): void {
    const waiting = [...this.director.step(event, this.now)];
    for (let effect = waiting.shift(); effect; effect = waiting.shift()) waiting.push(...this.perform(effect));
  }

  private perform(effect: DirectorEffect): readonly DirectorEffect[] {
    if (effect.kind === 'apply') this.table = effect.changes.reduce(changeTable, this.table);
    if (effect.kind === 'log') this.log.push(effect.text);
    if (effect.kind === 'command') this.log.push([effect.command, ...effect.arguments].join(' '));
    if (effect.kind === 'inspect') return this.director.step({ kind: 'inspected', table: this.table }, this.now);
    if (effect.kind === 'alert') this.log.push(`mail: ${effect.subject}`);
    if (effect.kind !== 'check') return [];
    const result = { up: !this.broken.has(effect.check.address) };
    return this.director.step({ kind: 'checked', id: effect.id, result }, this.now);
  }

  /** Advance the clock by the given milliseconds. */
  pass(time: number): void {
    const end = this.now + time;
    for (let { deadline } = this.director; deadline !== undefined && deadline <= end; { deadline } = this.director) {
      this.now = Math.max(this.now, deadline);
      this.post({ kind: 'tick' });
    }
    this.now = end;
  }

  get servers(): string {
    const weights = this.table.flatMap(({ servers }) => servers.map((one) => `${serverKey(one)}=${one.weight}`));
    return weights.toSorted().join(' ');
  }
}

const CONFIGURATION = `checkinterval=2
virtual=10.0.0.1:80
  real=10.0.0.2:80 gate 3
  real=10.0.0.3:80 gate
  fallback=127.0.0.1:80
  fallbackcommand=/bin/tell
`;

t.test('a server is removed and restored within one interval', async (t) => {
  for (const quiescent of [true, false]) {
    const site = new Site();
    const text = `quiescent=${quiescent ? 'yes' : 'no'}\n${CONFIGURATION}`;
    const shown = (servers: string) => servers.replace(quiescent ? '' : / ?\S+=0/g, '').trim();
    site.post({ kind: 'configured', configuration: await read(text), table: [] });
    t.equal(site.servers, '10.0.0.2:80=3 10.0.0.3:80=1');
    site.broken.add('10.0.0.2');
    site.pass(2000);
    t.equal(site.servers, shown('10.0.0.2:80=0 10.0.0.3:80=1'));
    site.broken.add('10.0.0.3');
    site.pass(2000);
    t.equal(site.servers, shown('10.0.0.2:80=0 10.0.0.3:80=0 127.0.0.1:80=1'));
    site.broken.delete('10.0.0.3');
    site.pass(2000);
    t.equal(site.servers, shown('10.0.0.2:80=0 10.0.0.3:80=1'));
    const told = ['start', 'stop', 'start', 'stop'].map((order) => `/bin/tell ${order} 10.0.0.1:80 tcp`);
    t.same(
      site.log.filter((line) => line.startsWith('/')),
      told,
    );
    site.post({ kind: 'stop' });
    t.same(site.table, []);
  }
});

t.test('failurecount counts consecutive failures', async (t) => {
  const site = new Site();
  site.post({ kind: 'configured', configuration: await read(`failurecount=3\n${CONFIGURATION}`), table: [] });
  site.broken.add('10.0.0.2');
  site.pass(4000);
  t.equal(site.servers, '10.0.0.2:80=3 10.0.0.3:80=1');
  site.pass(2000);
  t.equal(site.servers, '10.0.0.3:80=1');
});

t.test('a start preserves active servers and unrelated services', async (t) => {
  const first = new Site();
  first.post({ kind: 'configured', configuration: await read(`cleanstop=no\n${CONFIGURATION}`), table: [] });
  first.post({ kind: 'stop' });
  const other = { protocol: 'fwm', family: 4, address: '', port: 7, scheduler: 'rr', servers: [] } as const;
  const next = new Site();
  next.table = [...first.table, other];
  next.post({ kind: 'configured', configuration: await read(CONFIGURATION), table: next.table });
  t.same(
    next.log.filter((line) => !line.startsWith('/')),
    [],
  );
  next.post({ kind: 'stop' });
  t.same(next.table, [other]);
});

t.test('the table follows server health under random events', async (t) => {
  const texts = [CONFIGURATION, `quiescent=yes\n${CONFIGURATION}`, CONFIGURATION.replace('10.0.0.3', '10.0.0.4')];
  const configurations = await Promise.all(texts.map(read));
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(300); seed++) {
    const random = new Random(seed);
    const site = new Site();
    let configuration = random.pick(configurations);
    site.post({ kind: 'configured', configuration, table: [] });
    for (let step = 0; step < 30; step++) {
      const address = `10.0.0.${2 + random.below(3)}`;
      if (random.chance(0.5)) site.broken.add(address);
      else site.broken.delete(address);
      if (random.chance(0.2)) {
        configuration = random.pick(configurations);
        site.post({ kind: 'configured', configuration, table: site.table });
      }
      // The table changes externally, and the director reads it again
      if (random.chance(0.1)) {
        site.table = [];
        site.post({ kind: 'table', table: [] });
      }
      site.pass(random.between(2000, 5000));
      const [service] = configuration.services;
      const working = (service?.servers ?? []).filter(({ server }) => !site.broken.has(server.address));
      const wanted = working.length > 0 ? working.map(({ server }) => server) : [service?.fallback];
      const serving = site.table.flatMap(({ servers }) => servers.filter(({ weight }) => weight > 0));
      const texts = [wanted, serving].map((list) =>
        list
          .map((one) => JSON.stringify(one))
          .toSorted()
          .join(),
      );
      if (texts[0] !== texts[1]) t.fail(`SEED=${seed}, step ${step}: ${texts[1]} instead of ${texts[0]}`);
    }
  }
  t.pass(`from seed ${FIRST_SEED}`);
});

t.test('an externally removed service is recreated', async (t) => {
  const site = new Site();
  site.post({ kind: 'configured', configuration: await read(CONFIGURATION), table: [] });
  site.table = [];
  site.pass(10_000);
  t.equal(site.servers, '10.0.0.2:80=3 10.0.0.3:80=1');
});

t.test('a server that was never up is logged once and alerted repeatedly', async (t) => {
  const site = new Site();
  site.broken.add('10.0.0.2');
  site.post({
    kind: 'configured',
    configuration: await read(`emailalert=a@b\nemailalertfreq=3\n${CONFIGURATION}`),
    table: [],
  });
  site.pass(9000);
  t.equal(site.log.filter((line) => line.startsWith('Check failed')).length, 1);
  t.equal(site.log.filter((line) => line.startsWith('mail: Inaccessible')).length, 3);
});

t.test('a reload removes disabled servers, and nothing is added after a stop', async (t) => {
  const site = new Site();
  const configuration = await read(CONFIGURATION);
  site.post({ kind: 'configured', configuration, table: [] });
  site.post({ kind: 'configured', configuration: await read(`${CONFIGURATION}  checktype=off`), table: site.table });
  t.equal(site.servers, '127.0.0.1:80=1');
  site.post({ kind: 'stop' });
  site.post({ kind: 'configured', configuration, table: [] });
  t.same(site.table, []);
});
