/**
 * Reports of staged incidents. `test/long/incidents.test.ts` records the lab's with UPDATE_GOLDEN=1. The other is what
 * crmsh collected from Pacemaker 2.1.5 with the same services, without the lines of level info.
 */

import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { setLocalZone } from '../../../../../cib/time/local.js';
import { Analysis } from '../../../../../lib/history/incidents/analysis.js';
import type { Evidence } from '../../../../../lib/history/incidents/evidence.js';
import { incidentTitle } from '../../../../../lib/history/incidents/format.js';
import type { Incident, Interruption } from '../../../../../lib/history/incidents/incident.js';
import { readEvidence } from '../../../../../lib/history/incidents/read/report.js';
import { interruptionText } from '../../../../../lib/history/incidents/text.js';
import { openReport } from '../../../../../lib/history/timeline/report.js';
import { readEvents } from '../../../../../lib/os/logging/events.js';
import { repository } from '../../../../harness/repository.js';
import { SCENARIOS } from '../../../../long/incidents/scenarios.js';

const GOLDEN = join(repository(import.meta.dirname), 'test/golden/incidents');
const NODES = ['node1', 'node2', 'node3'];

/** @param damage edits the unpacked report */
async function analysed<Result>(
  name: string,
  ask: (evidence: Evidence) => Promise<Result>,
  damage?: (directory: string) => void,
): Promise<Result> {
  const scratch = mkdtempSync(join(tmpdir(), 'incidents-'));
  setLocalZone(() => () => 0);
  try {
    copyFileSync(join(GOLDEN, `${name}.tar.gz`), join(scratch, `${name}.tar.gz`));
    const { directory } = openReport(join(scratch, `${name}.tar.gz`));
    damage?.(directory);
    return await ask((await readEvidence({ ...openReport(directory), collected: new Date(2026, 11, 31) })).evidence);
  } finally {
    setLocalZone(() => undefined);
    rmSync(scratch, { recursive: true });
  }
}

const incidentsIn = (name: string, damage?: (directory: string) => void): Promise<Incident[]> =>
  analysed(name, (evidence) => new Analysis(evidence).incidents(), damage);

function editEvents(directory: string, node: string, edit: (time: number) => number | undefined): void {
  const file = join(directory, node, 'events.jsonl');
  const lines = readEvents(readFileSync(file, 'utf8')).flatMap((event) => {
    const time = edit(Date.parse(event.time));
    return time === undefined ? [] : [JSON.stringify({ ...event, time: new Date(time).toISOString() })];
  });
  writeFileSync(file, lines.join('\n'));
}

const causesOf = (incidents: readonly Incident[]): string[] => incidents.map(({ cause }) => cause.text);
const lengthsOf = (incidents: readonly Incident[]): number[] =>
  incidents
    .flatMap(({ interruptions }) => interruptions.map(({ downtime }) => downtime?.seconds ?? Number.NaN))
    .sort((a, b) => a - b);

const lab = await incidentsIn('lab');
const pacemaker = await incidentsIn('pacemaker');

t.test('every staged incident has its cause', async (t) => {
  let rest = lab;
  for (const { name, causes } of SCENARIOS) {
    const found = Object.entries(causes).map(([id, kind]) =>
      rest.findIndex(
        ({ cause, interruptions }) => cause.kind === kind && interruptions.some(({ resource }) => resource === id),
      ),
    );
    t.notOk(found.includes(-1), name);
    rest = rest.slice(Math.max(...found) + 1);
  }
});

t.test('a period has the same incidents as the whole, and its analysis reads fewer inputs', async (t) => {
  await analysed('lab', async (evidence) => {
    const inputsRead = async (since: number | undefined, until?: number): Promise<[Incident[], number]> => {
      const read = new Set<unknown>();
      const inputs: Evidence['inputs'] = {
        beforeLogs: () => evidence.inputs.beforeLogs(),
        of(transition) {
          read.add(transition);
          return evidence.inputs.of(transition);
        },
      };
      return [await new Analysis({ ...evidence, inputs }).incidents({ since, until }), read.size];
    };
    const secondOf = (time: string): number => Math.floor(Date.parse(time) / 1000);
    for (const time of lab.flatMap(({ start, end = start }) => [start, end])) {
      const expected = lab.filter(
        ({ start, end = time }) => secondOf(start) <= secondOf(time) && secondOf(time) <= secondOf(end),
      );
      t.same((await inputsRead(Date.parse(time), Date.parse(time)))[0], expected, time);
    }
    const [, whole] = await inputsRead(undefined);
    const [, last] = await inputsRead(Date.parse(lab.at(-1)?.start ?? ''));
    t.ok(last < whole / 2, `${last} of ${whole} inputs`);
  });
});

t.test('a fencing is explained by the failed stop before it', async (t) => {
  const stop = 'stop of queue on node2 failed: Error occurred (disk is full)';
  t.match(lab.map(incidentTitle).join('\n'), `(disk is full); ${stop}; node2 was fenced\n`);
  const { end = '' } = lab.find((each) => incidentTitle(each).includes(stop)) ?? {};
  await analysed('lab', async (evidence) => {
    const found = await new Analysis(evidence).lastFencing('node2', Date.parse(end));
    t.match(found, { resource: 'node2', change: 'fencing', cause: { kind: 'failure', resource: 'queue' } });
    const text = interruptionText(found as Interruption);
    t.match(text, ` node2 was fenced\nCause: `);
    t.match(text, `Chain:     ${stop}\n`);
    t.notMatch(text, 'Downtime');
    t.equal(await new Analysis(evidence).lastFencing('node2', 0), undefined);
  });
});

t.test('the explanations match the golden files', async (t) => {
  for (const [name, incidents] of Object.entries({ lab, pacemaker })) {
    const explained = incidents
      .flatMap(({ interruptions }) => interruptions)
      .filter(({ resource }) => resource !== 'address');
    const found = explained
      .map(interruptionText)
      .join('\n')
      .replace(/(?:\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d /g, '');
    const file = join(GOLDEN, `${name}.txt`);
    if (process.env['UPDATE_GOLDEN']) writeFileSync(file, found);
    t.equal(found, readFileSync(file, 'utf8'), name);
  }
});

t.test("Pacemaker's downtimes agree with what the website recorded", async (t) => {
  // Milliseconds since 1970. The crash has the time at which the node's processes were killed.
  const measured = [
    ['failure', 1798261085882, 1798261091464],
    ['commit', 1798261095102, 1798261097951],
    ['node-lost', 1798261103145, 1798261110841],
  ] as const;
  const found = pacemaker
    .flatMap(({ interruptions }) => interruptions)
    .filter(({ resource }) => resource === 'website');
  t.same(
    found.map(({ cause }) => cause.kind),
    measured.map(([kind]) => kind),
  );
  for (const [index, [kind, down, up]] of measured.entries()) {
    const { start = '', downtime: { seconds = Number.NaN, detection = Number.NaN } = {} } = found[index] ?? {};
    const undetected = Math.max(0, Date.parse(start) - down) / 1000;
    t.ok(undetected <= detection && Math.abs((up - down) / 1000 - undetected - seconds) <= 0.5, kind);
  }
});

t.test('a clock that is a minute ahead or behind changes no cause, and downtimes by little', async (t) => {
  for (const [node, error] of [
    ['node1', 60_000],
    ['node2', -60_000],
  ] as const) {
    const found = await incidentsIn('lab', (directory) => editEvents(directory, node, (time) => time + error));
    t.same(causesOf(found).sort(), causesOf(lab).sort(), node);
    const [skewed, exact] = [found, lab].map(lengthsOf);
    t.ok(skewed?.every((seconds, index) => Math.abs(seconds - (exact?.[index] ?? 0)) < 0.5));
  }
});

t.test('logs that begin just before an incident are enough', async (t) => {
  for (const kind of ['node-lost', 'commit', 'rollback']) {
    const incident = lab.find(({ cause }) => cause.kind === kind);
    const begin = Date.parse(incident?.cause.time ?? '') - 100;
    const [first] = await incidentsIn('lab', (directory) => {
      for (const node of NODES) editEvents(directory, node, (time) => (time >= begin ? time : undefined));
    });
    t.same(
      [first?.cause.text, first && lengthsOf([first])],
      [incident?.cause.text, incident && lengthsOf([incident])],
      kind,
    );
  }
});

t.test('without scheduler inputs, a planned stop has no cause', async (t) => {
  const found = await incidentsIn('lab', (directory) => {
    for (const node of NODES) rmSync(join(directory, node, 'pengine'), { recursive: true, force: true });
  });
  t.same(new Set(found.map(({ cause }) => cause.kind)), new Set(['node-lost', 'failure', 'fencing', 'unknown']));
  const unknown = found.filter(({ cause }) => cause.kind === 'unknown').flatMap(({ interruptions }) => interruptions);
  t.ok(unknown.every(({ gaps }) => /^Scheduler input \S+ of node\d is missing/.test(gaps[0] ?? '')));
});

/** The report as another release, or another collector, would have it. */
const FORMS: Readonly<Record<string, (log: string) => Readonly<Record<string, string>>>> = {
  'the journal beside the detailed log': (log) => ({ 'journal.log': withoutDetails(log), 'pacemaker.log': log }),
  'only the journal': (log) => ({ 'journal.log': withoutDetails(log) }),
  'Pacemaker 3.0.1': (log) => ({ 'pacemaker.log': log.replaceAll('transition_key=', 'transition ') }),
  'a pending result': (log) => ({
    'pacemaker.log': log.replace(/^(.*Result of start operation for \S+ on \w+: )ok.*\n/gm, '$1pending\n$&'),
  }),
};
const withoutDetails = (log: string): string => log.replace(/ \| .*/g, '');

for (const [name, filesOf] of Object.entries(FORMS)) {
  t.test(`the causes are the same with ${name}`, async (t) => {
    const found = await incidentsIn('pacemaker', (directory) => {
      for (const node of NODES) {
        const log = join(directory, node, 'ha-log.txt');
        const files = filesOf(readFileSync(log, 'utf8'));
        rmSync(log);
        for (const [file, text] of Object.entries(files)) writeFileSync(join(directory, node, file), text);
      }
    });
    t.same([causesOf(found), lengthsOf(found)], [causesOf(pacemaker), lengthsOf(pacemaker)]);
  });
}

t.test('a sos report is read like a report of its one node', async (t) => {
  for (const node of ['node2', 'node3']) {
    const removeOthers = (directory: string): void => {
      for (const other of NODES) if (other !== node) rmSync(join(directory, other), { recursive: true });
    };
    const alone = await incidentsIn('pacemaker', removeOthers);
    const found = await incidentsIn('pacemaker', (directory) => {
      removeOthers(directory);
      const names = readdirSync(directory);
      const report = join(directory, 'sos_commands/pacemaker/crm_report');
      const logs = join(directory, 'var/log/pacemaker');
      for (const path of [report, logs]) mkdirSync(path, { recursive: true });
      renameSync(join(directory, node, 'ha-log.txt'), join(logs, 'pacemaker.log'));
      for (const name of names) renameSync(join(directory, name), join(report, name));
    });
    t.ok(alone.length > 0, node);
    t.same(found, alone, node);
  }
});

t.test('the node that crashed need not be in the report', async (t) => {
  const found = await incidentsIn('pacemaker', (directory) => rmSync(join(directory, 'node1'), { recursive: true }));
  t.same(found.at(-1)?.cause, pacemaker.at(-1)?.cause);
  t.same(lengthsOf(found.slice(-1)), lengthsOf(pacemaker.slice(-1)));
});

t.test('the newest incidents are the end of the whole list', async (t) => {
  for (const file of readdirSync(GOLDEN).filter((each) => each.endsWith('.tar.gz')))
    await analysed(file.slice(0, -'.tar.gz'.length), async (evidence) => {
      const analysis = new Analysis(evidence);
      const newest = [await analysis.newest(1), await analysis.newest(2)];
      const all = await analysis.incidents();
      t.same(newest, [all.slice(-1), all.slice(-2)], file);
    });
});
