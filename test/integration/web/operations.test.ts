/** The page's operations on a running cluster. */
import t from 'tap';
import { openLive } from '../../../lib/clients/cib/live.js';
import { applyChange, plan } from '../../../web/change/plan.js';
import { Previews } from '../../../web/change/previews.js';
import { startLab } from '../../harness/lab-shell.js';

const planner = { previews: new Previews(), now: Date.now, mayGrant: true };

t.test('an operation has the plan id of crm, and acts only once it is approved', { timeout: 240_000 }, async (t) => {
  const { sh } = await startLab(t, 3);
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
    t.same(await applyChange(client, request, { digest }, planner), { revision: '' }, line);
    const after = await succeed(`crm_resource --wait; ${query}`);
    t.not(after, before, line);
    return after;
  };
  try {
    await operate('resource restart a', 'resource restart a', `cibadmin -Q --xpath "//lrm_resource[@id='a']"`);
    t.match(await operate('resource move a node3', 'resource move a node3', 'crm_resource -W -r a'), 'node3');
    t.notMatch(await succeed('cibadmin -Q -o constraints'), 'cli-');
    const failCount = 'crm_failcount -G -r a -N node3 -q';
    await succeed('crm_resource --fail -r a -N node3');
    await succeed(`timeout 60 sh -c 'until [ "$(${failCount})" != 0 ]; do sleep 0.1; done'`);
    await operate('resource cleanup a', 'resource cleanup a', failCount);
    await operate('stonith fence node3', undefined, 'stonith_admin --history node3');
  } finally {
    await client.close();
  }
});
