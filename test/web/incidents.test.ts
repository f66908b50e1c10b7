/** The table of an incident, and how the list is loaded. */
import t from 'tap';
import type { Interruption } from '../../lib/history/incidents/incident.js';
import { outagesSummary, outageText, serviceOutages } from '../../lib/history/incidents/services.js';
import type { PcsdHost } from '../../lib/pcsd/host.js';
import { incidentsOf } from '../../web/queries/incidents.js';

const SERVICES = new Map([
  ['a', 'shop'],
  ['b', 'shop'],
  ['db:1', 'dbs'],
]);

/** @param bounds of the downtime; none if it has not ended */
function interruption(line: string, ...bounds: number[]): Interruption {
  const [resource = '', from, to, start = '0'] = line.split(' ');
  const [atLeast, atMost] = bounds;
  return {
    resource,
    service: SERVICES.get(resource),
    from,
    to,
    start,
    downtime: atLeast && { seconds: atLeast, atLeast, atMost },
  } as Interruption;
}

function tableOf(...interruptions: Interruption[]): string[] {
  const outages = serviceOutages(interruptions);
  const rows = outages.map((each) => `${each.service} ${each.from} ${each.to} ${outageText(each)}`);
  return [outagesSummary(outages), ...rows];
}

t.test('each service has one row, and the time before detection counts', async (t) => {
  t.same(
    tableOf(
      interruption('web n2 n2', 4, 4),
      interruption('a n1 n3', 2, 7),
      interruption('b n1 n3', 3, 8),
      interruption('db:1 n1 n2', 1, 6),
    ),
    ['3 services · longest down 4.0s to 8.0s', 'shop n1 n3 3.0s to 8.0s', 'dbs n1 n2 1.0s to 6.0s', 'web n2 n2 4.0s'],
  );
});

t.test('repeated interruptions add up, and a member that is still down decides', async (t) => {
  t.same(tableOf(interruption('web n2 n3 2', 2), interruption('web n1 n2 1', 1, 1)), [
    'web · down at least 3.0s',
    'web n1 n3 at least 3.0s',
  ]);
  t.same(tableOf(interruption('web n2 n2', 4, 4), interruption('a n1 n3', 2, 7), interruption('b n1')), [
    '2 services · 1 still down',
    'shop n1 undefined still down',
    'web n2 n2 4.0s',
  ]);
});

t.test('only the newest are asked for, and no request gets a run that began before it', async (t) => {
  const runs: { args: readonly string[]; end(): void }[] = [];
  const run: PcsdHost['run'] = (_, args) =>
    new Promise((resolve) => {
      const stdout = JSON.stringify({ result: [{ start: runs.length }] });
      runs.push({ args, end: () => resolve({ status: 0, output: '', stdout }) });
    });
  const host = { run } as PcsdHost;
  const first = incidentsOf(host, Number.NaN);
  await new Promise(setImmediate);
  const later = [incidentsOf(host, 20), incidentsOf(host, 20)];
  await new Promise(setImmediate);
  t.same(
    runs.map(({ args }) => args.join(' ')),
    ['-o json history incidents --count 20'],
  );
  runs[0]?.end();
  await new Promise(setImmediate);
  runs[1]?.end();
  const lists = await Promise.all([first, ...later]);
  t.same(
    lists.map(({ incidents }) => incidents[0]?.start),
    [0, 1, 1],
  );
});
