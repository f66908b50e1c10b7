/** The page's operations on a running cluster. */
import { join } from 'node:path';
import t from 'tap';
import { openLive } from '../../../lib/clients/cib/live.js';
import { systemClock } from '../../../lib/os/time/clock.js';
import { Outcomes } from '../../../web/change/outcomes.js';
import { applyChange, type Planner, plan } from '../../../web/change/plan.js';
import { Previews } from '../../../web/change/previews.js';
import { startLab } from '../../harness/lab-shell.js';

const planner = { previews: new Previews(), now: Date.now, mayGrant: true };

t.test('an operation has the plan id of crm, and acts only once it is approved', { timeout: 240_000 }, async (t) => {
  const { sh, directory } = await startLab(t, 3);
  const succeed = async (script: string): Promise<string> => {
    const { status, output } = await sh(script);
    t.equal(status, 0, script, { output });
    return output;
  };
  await succeed('crm configure primitive power stonith:fence_lab');
  await succeed('crm configure rsc_defaults resource-stickiness=100');
  await succeed('crm -w configure primitive a ocf:pacemaker:Dummy');
  const variables = (await succeed('env')).matchAll(/^(METRONOME_\w+|OCF_ROOT|HOME)=(.*)/gm);
  const env = { ...process.env, ...Object.fromEntries([...variables].map(([, name, value]) => [name, value])) };
  t.intercept(process, 'env', { value: env });
  const client = await openLive(env, 'test');
  /** @param query its output changes with the operation */
  const operate = async (line: string, crmLine: string | undefined, query: string): Promise<string> => {
    const request = { kind: 'commands', lines: [line] } as const;
    const before = await succeed(`crm_resource --wait; ${query}`);
    const { problem, plan_id: id, digest } = await plan(client, request, planner);
    t.equal(problem, undefined, line);
    if (crmLine) t.match(await succeed(`crm ${crmLine} --dry-run`), `Plan id: ${id} `, line);
    t.match(await applyChange(client, request, { digest: 'other' }, planner), { plan: { digest } }, line);
    t.equal(await succeed(query), before, line);
    const { subject, ...applied } = await applyChange(client, request, { digest }, planner);
    t.same([subject?.split(' ')[0], applied], [line.split(' ')[1], { revision: '' }], line);
    const after = await succeed(`crm_resource --wait; ${query}`);
    t.not(after, before, line);
    return after;
  };
  try {
    await operate('resource restart a', 'resource restart a', `cibadmin -Q --xpath "//lrm_resource[@id='a']"`);
    t.match(await operate('resource move a node3', 'resource move a node3 --clear', 'crm_resource -W -r a'), 'node3');
    t.notMatch(await succeed('cibadmin -Q -o constraints'), 'cli-');
    await t.test('a move whose start fails has a verdict with that failure', async (t) => {
      const state = join(directory, 'state');
      const rule = (node: string) => `params rule '#uname' eq ${node} state=${state}/${node}/b`;
      await succeed(
        `mkdir -p ${state}/node1; crm configure primitive b ocf:metronome:Dummy ${rule('node1')} ${rule('node2')} meta target-role=Stopped`,
      );
      await succeed('crm configure location home b 1: node1; crm -w resource start b');
      const outcomes = new Outcomes(systemClock);
      const follow: Planner['follow'] = (change) => outcomes.follow(undefined, () => openLive(env, 'test'), change);
      const request = { kind: 'operation', name: 'move', subject: 'b', node: 'node2' } as const;
      const { digest } = await plan(client, request, planner);
      const { outcome = '' } = await applyChange(client, request, { digest }, { ...planner, follow });
      let progress = await outcomes.progressOf(outcome, undefined, 0);
      while (!progress.verdict) progress = await outcomes.progressOf(outcome, undefined, progress.actions);
      t.equal(progress.verdict, 'failed');
      t.match(progress.lines.join('\n'), /start of b on node2: .*b is running on node1/s);
      t.notMatch(await succeed('cibadmin -Q -o constraints'), 'cli-');
    });
    const failCount = 'crm_failcount -G -r a -N node3 -q';
    await succeed('crm_resource --fail -r a -N node3');
    await succeed(`timeout 60 sh -c 'until [ "$(${failCount})" != 0 ]; do sleep 0.1; done'`);
    await operate('resource cleanup a', 'resource cleanup a', failCount);
    await operate('stonith fence node3', undefined, 'stonith_admin --history node3');
  } finally {
    await client.close();
  }
});
