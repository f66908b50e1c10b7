/** The restart of a crashed service, with and without an unrelated slow start: ours, then Pacemaker or the build of --ref. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inNamespace } from '../../dist/js/test/harness/namespace.js';
import { median, options, printRow, until } from './common.mjs';
import { NEEDED, OURS, REFERENCE, withStack } from './stack.mjs';

const START_SECONDS = 60;

/** A monitor that finds no service leaves a file. The start of `slow` ends early if its own file is removed. */
const AGENT = `#!/bin/sh
state=/run/active/$OCF_RESOURCE_INSTANCE
case $1 in
  monitor) test -e $state || { : > $state.missed; exit 7; } ;;
  start)
    if [ $OCF_RESOURCE_INSTANCE = slow ]; then
      : > $state.starting
      timeout ${START_SECONDS} sh -c "while [ -e $state.starting ]; do sleep 0.5; done"
    fi
    : > $state ;;
  stop) rm -f $state ;;
  meta-data) echo '<resource-agent name="Timed"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
esac
`;

const RESOURCES = `<resources>
  <primitive id="slow" class="ocf" provider="bench" type="Timed">
    <operations><op id="slow-start" name="start" interval="0" timeout="${2 * START_SECONDS}s"/></operations>
  </primitive>
  <primitive id="web" class="ocf" provider="bench" type="Timed">
    <operations><op id="web-monitor" name="monitor" interval="1s" timeout="60s"/></operations>
  </primitive>
</resources>`;

const CONSTRAINTS = `<constraints>
  <rsc_location id="slow-place" rsc="slow" node="node1" score="INFINITY"/>
  <rsc_location id="web-place" rsc="web" node="node2" score="INFINITY"/>
</constraints>`;

/** @returns the seconds from the failed monitor to the restart, so that the monitor's phase does not count */
async function recover(stack) {
  const state = join(stack.directory, 'node2', 'active', 'web');
  rmSync(`${state}.missed`, { force: true });
  rmSync(state);
  await until('the monitor has failed', () => existsSync(`${state}.missed`), { interval: 5 });
  return until('web has recovered', () => existsSync(state), { interval: 5 });
}

async function recoverDuringStart(stack) {
  const starting = join(stack.directory, 'node1', 'active', 'slow.starting');
  stack.run('crm_resource -r slow --meta -p target-role -v Started');
  await until('the slow start has begun', () => existsSync(starting));
  const seconds = await recover(stack);
  rmSync(starting);
  return seconds;
}

function stopSlow(stack) {
  stack.run('crm_resource -r slow --meta -p target-role -v Stopped');
  stack.idle();
}

async function measure(stack) {
  writeFileSync(join(stack.directory, 'agents', 'bench', 'Timed'), AGENT, { mode: 0o755 });
  stack.run(`crm_attribute -n stop-all-resources -v true
    cibadmin --replace --scope resources --xml-text '${RESOURCES}'
    cibadmin --replace --scope constraints --xml-text '${CONSTRAINTS}'`);
  stopSlow(stack);
  stack.run('crm_attribute -n stop-all-resources -v false');
  await until('web runs', () => existsSync(join(stack.directory, 'node2', 'active', 'web')));
  const idle = [];
  const busy = [];
  for (let run = 0; run < Number(options.runs); run++) {
    stopSlow(stack);
    idle.push(await recover(stack));
    stack.idle();
    busy.push(await recoverDuringStart(stack));
  }
  return {
    'recovery on an idle cluster, s': median(idle),
    [`recovery during a start of ${START_SECONDS} s, s`]: median(busy),
    '  more than on an idle cluster, s': median(busy) - median(idle),
  };
}

if (inNamespace(NEEDED)) {
  const ours = await withStack(OURS, 3, measure);
  const theirs = await withStack(REFERENCE.bin, 3, measure);
  printRow(`from a failed monitor, medians of ${options.runs}`, ['ours', REFERENCE.title]);
  for (const [name, figure] of Object.entries(ours)) printRow(name, [figure, theirs[name]]);
}
