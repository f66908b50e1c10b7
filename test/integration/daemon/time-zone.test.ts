import { readFileSync } from 'node:fs';
import t from 'tap';
import { startLab } from '../../harness/lab-shell.js';

const HOUR_MS = 3_600_000;

t.test('the daemons take their local time from a POSIX TZ', async (t) => {
  const hourIn = (hours: number) => new Date(Date.now() + hours * HOUR_MS).getUTCHours();
  const hours = [hourIn(9), hourIn(10)];
  const { sh } = await startLab(t, 1, { TZ: 'XST-9XDT-9,M3.5.0,M10.5.0' });
  const located = await sh(`crm configure property stonith-enabled=false symmetric-cluster=false
    crm configure primitive r ocf:pacemaker:Dummy
    crm configure location local-hours r rule 1: ${hours.map((hour) => `date spec hours=${hour}`).join(' or ')}
    crm -w resource start r
    crm_resource --locate --resource r`);
  t.match(located.output, /is running on: node1/, 'the scheduler evaluates rules in it');
  const { output: file } = await sh('find "$METRONOME_DIR" -name pacemaker.log');
  const stamps = readFileSync(file.trim(), 'utf8').matchAll(/^\w+ \d+ (\d+):\S+ node1 (pacemaker\S+?) *\[/gm);
  const local = [...stamps].filter(([, hour]) => hours.includes(Number(hour)));
  t.equal(new Set(local.map(([, , daemon]) => daemon)).size, 7, 'all log in it');
});
