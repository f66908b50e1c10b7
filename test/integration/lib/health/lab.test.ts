/** `crm cluster health` against real daemons, with a fence agent that logs what it is asked. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import t from 'tap';
import type { HealthFinding } from '../../../../lib/health/codes.js';
import { findingsIn, HEALTH, problemCodes } from '../../../harness/health.js';
import { startLab } from '../../../harness/lab-shell.js';

const WAIT_TIMEOUT_MS = 60_000;

const fenceAgent = (directory: string): string => `#!/bin/sh
if [ "$1" = -o ]; then action=$2; else eval "$(grep -E '^(action|plug)=')"; fi
[ "$action" != metadata ] || exec echo "<resource-agent name='fence_logged'>
  <parameters><parameter name='plug'><content type='string'/></parameter></parameters>
  <actions>$(printf '<action name="%s"/>' on off reboot status list monitor)</actions></resource-agent>"
[ "$action" = validate-all ] || echo "$action" >> '${directory}/actions'
case $action-$plug in
list-) echo node1 node2 ;;
status-spare) exit 2 ;;
status-unknown) echo 'No such plug' >&2; exit 1 ;;
esac
`;

t.test('a lab of two nodes', async (t) => {
  const { directory, env, sh } = await startLab(t, 2);
  const run = async (script: string): Promise<string> => {
    const { status, output } = await sh(script);
    if (status !== 0) throw new Error(`${script}\n${output}`);
    return output;
  };
  /** Daemons apply a change a moment after the CIB has it. */
  const expect = async (what: string, codes: readonly string[], command = HEALTH): Promise<HealthFinding[]> => {
    for (const deadline = performance.now() + WAIT_TIMEOUT_MS; ; await pause(100)) {
      const findings = findingsIn(await run(command));
      if (String(problemCodes(findings)) !== String(codes) && performance.now() < deadline) continue;
      t.same(problemCodes(findings), codes, what, { findings });
      return findings;
    }
  };
  const breakAndFix = async (script: string, ...codes: readonly string[]): Promise<void> => {
    await run(script);
    const fix = (await expect(script, codes)).find(({ code }) => code === codes[0])?.fix ?? 'false';
    await run(fix);
    await expect(fix, []);
  };
  writeFileSync(join(env.METRONOME_LAB, 'fence', 'fence_logged'), fenceAgent(directory), { mode: 0o755 });
  await run(`crm corosync set totem.token 10000; crm corosync reload
    crm configure primitive power stonith:fence_logged pcmk_status_retries=1
    crm configure property stonith-enabled=true fencing-race-delay=0
    crm configure primitive web ocf:metronome:Dummy
    crm configure location home web 100: node1; crm_resource --wait`);

  t.match(await sh('crm cluster health'), {
    status: 0,
    output: /\[fencing-race\]\n +fix: crm configure property fencing-race-delay=15s/,
  });
  t.equal((await sh('crm cluster health --strict')).status, 1);
  await breakAndFix(': no fencing delay yet', 'fencing-race');
  t.match(await run('crm cluster health --drill'), 'node2: web passes validate-all [drill-passed]');
  t.match(await run('crm audit nodes full'), /web is down for at least [\d.]+s \(detection 9s, fencing 15s/);
  await breakAndFix(
    'crm_attribute -N node2 -l reboot -n "fail-count-web#start_0" -v INFINITY',
    'fail-count',
    'recovery-blocked',
  );
  await breakAndFix('crm corosync set totem.consensus 9000; crm corosync reload', 'consensus-short');
  t.match(await sh('crm corosync set totem.token never'), { status: 0, output: /Corosync rejects/ });
  t.match(await sh('crm corosync reload'), { status: 1, output: /Corosync rejects/ });
  await run('crm corosync set totem.token 10000');
  await breakAndFix('crm corosync set quorum.two_node 0; crm corosync reload', 'quorum-at-risk');
  await breakAndFix('crm resource param power set pcmk_status_action reboot', 'fencing-action-unsafe', 'not-checked');

  await run('crm configure alert quiet /bin/true; crm configure alert pager /absent/pager');
  const alerts = (await expect('a missing alert agent', ['agent-missing'])).filter(
    ({ code }) => code === 'agent-missing',
  );
  t.same(
    alerts.map(({ node, text }) => `${node} ${text.split(':')[0]}`),
    ['node1 cannot send alert pager', 'node2 cannot send alert pager'],
  );
  await run('crm configure delete quiet pager');

  await run('crm resource param power set pcmk_host_map "node1:spare;node2:unknown"');
  const findings = await expect('wrong plugs', ['fencing-device-failed', 'fencing-impossible', 'fencing-target-off']);
  t.match(
    findings.find(({ code }) => code === 'fencing-device-failed'),
    { node: 'node1', text: /node2.*No such plug/ },
  );
  t.equal((await sh('crm cluster health')).status, 1, 'a readiness error fails the command');

  await run(
    'crm configure role viewer read xpath:/cib; crm configure acl_target nobody viewer; crm configure property enable-acl=true',
  );
  await expect('ACLs keep a user from the devices', ['not-checked'], `CIB_user=nobody ${HEALTH}`);
  t.match(await sh('CIB_user=nobody crm cluster health --facts=node1'), { status: 1, output: /ACLs restrict/ });
  t.match((await sh('CIB_user=nobody crm audit')).output, /prediction may be wrong: ACLs restrict/);
  const copies = [
    'crm snapshot s.xml configured && CIB_user= CIB_file=s.xml',
    'crm_shadow --batch --force --create mine && CIB_shadow=mine',
  ];
  for (const copy of copies)
    t.match((await sh(`export CIB_user=nobody; ${copy} crm audit`)).output, /may be wrong: ACLs restrict/, copy);
  t.notMatch((await sh('crm audit')).output, /ACLs/);
  await run('crm configure role owner read ref:web; crm configure acl_target daemon owner');
  t.match(await run('CIB_user=daemon crm cluster health --cib-only'), /^WARNING .*ACLs hide too much.*\n$/);

  const actions = new Set(readFileSync(join(directory, 'actions'), 'utf8').trim().split('\n'));
  t.same([...actions].sort(), ['list', 'monitor', 'status'], 'the rehearsal never fenced');
});
