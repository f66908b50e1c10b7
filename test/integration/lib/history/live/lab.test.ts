/** `history events --follow` and `resource logs` against real daemons. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import type { DescribedEvent } from '../../../../../lib/history/timeline/describe.js';
import { startLab } from '../../../../harness/lab-shell.js';

/** It fails to stop, which gets its node fenced. */
const agent = (directory: string): string => `#!/bin/sh
state='${directory}'/running-$OCF_RESKEY_CRM_meta_on_node
case $1 in
meta-data) echo '<resource-agent name="Stuck"><version>1.0</version><parameters>
  <parameter name="password"><content type="string"/></parameter>
  <parameter name="lic"><content type="string"/></parameter></parameters><actions/></resource-agent>' ;;
start) touch "$state" ;;
stop) rm "$state"; echo "login with $OCF_RESKEY_password refused" >&2; echo "for $OCF_RESKEY_lic" >&2; exit 1 ;;
monitor) [ -e "$state" ] || exit 7 ;;
esac
`;

t.test('events and output outlast a fenced DC and a restart of the local daemons', async (t) => {
  const { directory, env, lab, sh } = await startLab(t, 3);
  const provider = join(env.METRONOME_LAB, 'ocf', 'resource.d', 'test');
  mkdirSync(provider, { recursive: true });
  writeFileSync(join(provider, 'Stuck'), agent(directory), { mode: 0o755 });
  const dc = (await sh('crmadmin -D -q')).output.trim();
  const [local, peer] = ['node1', 'node2', 'node3'].filter((node) => node !== dc) as [string, string];
  const run = async (script: string, node = peer): Promise<string> => {
    const { status, output } = await sh(`cd $T; ${script}`, node);
    if (status !== 0) throw new Error(`${script}\n${output}${readFileSync(join(directory, 'events'))}`);
    return output;
  };
  const seen = (text: string, step = ':') =>
    run(`timeout 60 sh -c 'until grep -q "${text}" events; do ${step}; sleep 0.2; done'`);
  await run(`touch events; crm -w configure <<END
property stonith-action=off
primitive power stonith:fence_lab
primitive db ocf:test:Stuck params password=hunter22 lic=AB-12 op monitor interval=60s
location home db 100: ${dc}
commit
END`);
  const following = sh(
    `cd $T; { timeout 300 crm -o json -o core.obscure_pattern=lic history events --follow; echo ended >&2; } | sed -u '/last-one/q' > events`,
    local,
  );
  await seen('first-one', 'attrd_updater -n first-one -U $(date +%N)');

  await run('crm resource stop db');
  await seen('is elected DC');
  await seen('was fenced');
  await run('crm resource param db set password changed');
  const logs = await run('crm resource logs db', local);
  t.match(logs, `stop of db on ${dc} failed: Error occurred\n  login with ****** refused\n`);
  t.match(logs, `cannot read the event log of ${dc}: the node is offline`);
  t.notMatch(await run('cibadmin -Q; CIB_user=alice crm resource logs db'), 'login with');
  t.match(await sh('CIB_user=alice crm history events --follow', peer), {
    status: 1,
    output: 'only root and hacluster',
  });

  await lab('start', dc);
  await seen(`${dc} has joined`);
  t.match(await run('crm resource why db'), `Output of the failed stop of db on ${dc} (`);
  t.match(await run('crm -o core.obscure_pattern=lic history events'), 'refused | for ******');
  await lab('stop', local);
  await seen('no connection to the local controller');
  await run('attrd_updater -n meanwhile -U 1');
  await lab('start', local);
  await seen('meanwhile');
  await seen('stop of db');
  await seen(`${local} has joined`);
  await run('attrd_updater -n last-one -U 1');
  t.same(await following, { status: 0, output: 'ended\n' }, 'it ends quietly when the pipe closes');

  const events = (await run('cat events'))
    .trimEnd()
    .split('\n')
    .map((line): DescribedEvent => JSON.parse(line));
  for (const once of [
    `${dc} was fenced`,
    `${dc} has joined`,
    `${local} has joined`,
    'meanwhile',
    `stop of db on ${dc} FAILED`,
  ])
    t.equal(events.filter(({ text }) => text.startsWith(once)).length, 1, once);
  t.notMatch(JSON.stringify(events), /hunter22|for AB-12|"lost":true/);
});
