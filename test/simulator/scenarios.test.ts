/** Faults at moments that random seeds rarely hit, on the whole simulated stack. */
import t from 'tap';
import { REMOTE } from './stack/configuration.js';
import { parameter, refresh, standby, targetRole } from './stack/operator.js';
import { Run } from './stack/run.js';
import type { Site } from './stack/site.js';

/** A started cluster with the first configuration that fits. */
async function startWith(fits: (configuration: Site['configuration']) => boolean): Promise<Run> {
  let run = new Run(1);
  for (let seed = 2; !fits(run.site.configuration); seed++) run = new Run(seed);
  await run.start();
  return run;
}

/** Act once, right after a line is logged. */
function after(site: Site, line: RegExp, act: () => void): void {
  const { onLogged } = site;
  site.onLogged = (text) => {
    onLogged(text);
    if (!line.test(text)) return;
    site.onLogged = onLogged;
    site.timeline.after(0, act);
  };
}

t.test('a remote node that reboots while its connection migrates is probed again', async (t) => {
  const run = await startWith(({ hasRemote }) => hasRemote);
  const { site } = run;
  const host = site.nodelist.find(({ name }) => name === site.remote.host);
  after(site, /Result of migrate_to operation for far/, () => {
    site.powerOff(REMOTE);
    site.remote.boot();
  });
  void site.change(site.dc, standby(host!, true));
  await site.timeline.play(15_000);
  t.match(
    site.log.join('\n'),
    /Result of migrate_from operation for far on \w+: OK[\s\S]*probe operation for r on far/,
  );
  t.same(site.reality.places('r'), [REMOTE]);
});

t.test('a refresh that cancels the first run of a monitor holds up no transition', async (t) => {
  const { site } = await startWith(() => true);
  after(site, /execution of monitor operation for b/, () => refresh(site, 'b'));
  void site.change(site.dc, parameter('b', 1));
  await site.timeline.play(10_000);
  t.match(
    site.log.join('\n'),
    /monitor operation for b on \w+: Cancelled[\s\S]*Result of probe operation for b on \w+: OK/,
  );
  t.ok(site.isIdle);
});

t.test('a monitor that fails within a second of its first success is not overlooked', async (t) => {
  const { site } = await startWith(({ hasRemote }) => hasRemote);
  const host = site.nodelist.find(({ name }) => name === site.remote.host);
  after(site, /Result of monitor operation for far on \w+: OK/, () => {
    site.powerOff(REMOTE);
    site.timeline.after(100, () => site.remote.boot());
  });
  void site.change(site.dc, standby(host!, true));
  const before = site.log.length;
  await site.timeline.play(8000);
  t.match(site.log.slice(before).join('\n'), /monitor operation for far on \w+: Error[\s\S]*start operation for far/);
});

t.test('a failure that expires before its recovery is reported again, also after a connection has moved', async (t) => {
  const { site } = await startWith(({ hasRemote }) => hasRemote);
  const host = site.nodelist.find(({ name }) => name === site.remote.host);
  void site.change(site.dc, standby(host!, true));
  await site.timeline.play(15_000);
  const scheduler = site.dc?.processes.get('scheduler');
  scheduler?.freeze();
  site.reality.set(REMOTE, 'r', undefined);
  await site.timeline.play(70_000);
  scheduler?.crash();
  await site.timeline.play(15_000);
  t.same(site.reality.places('r'), [REMOTE]);
});

t.test('a start on a remote node waits until the cluster has recorded it', async (t) => {
  const { site } = await startWith(({ hasRemote, nodes }) => hasRemote && nodes > 2);
  void site.change(site.dc, targetRole('r', 'Stopped'));
  await site.timeline.play(5000);
  const host = [...site.machines.values()].find(({ node }) => node.name === site.remote.host);
  const { onLogged } = site;
  site.onLogged = (line) => {
    onLogged(line);
    if (line.includes('execution of start operation for r on far')) host?.processes.get('cib')?.freeze();
  };
  void site.change(site.dc, targetRole('r', 'Started'));
  await site.timeline.play(5000);
  t.match(site.log.slice(-10).join('\n'), 'execution of start operation for r on far');
  t.same(site.reality.places('r'), []);
  site.onLogged = onLogged;
  host?.processes.get('cib')?.thaw();
  await site.timeline.play(5000);
  t.same(site.reality.places('r'), [REMOTE]);
});

t.test('actions fail at once if a remote node is lost after its connection was handed over', async (t) => {
  const { site } = await startWith(
    ({ hasRemote, cib }) =>
      hasRemote && cib.includes('name="notify" value="true"') && cib.includes('name="batch-limit" value="0"'),
  );
  const host = site.nodelist.find(({ name }) => name === site.remote.host);
  site.fault = (node, { action }) => node === REMOTE && action === 'notify' && 'hangs';
  after(site, /Result of migrate_from operation for far/, () => site.powerOff(REMOTE));
  void site.change(site.dc, standby(host!, true));
  await site.timeline.play(10_000);
  t.match(site.log.join('\n'), /Result of notify operation for db on far: .*Lost connection/);
});
