/** No interface reports success for a change that a merge can drop. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { CRM } from '../../../harness/crm.js';
import { startLab } from '../../../harness/lab-shell.js';

const WAIT_TIMEOUT_MS = 60_000;
const PROVISIONAL = /provisional and may be lost until node2 is fenced/;

t.test('a split of two nodes in maintenance mode', async (t) => {
  const { sh, lab } = await startLab(t, 2);
  t.match(await sh('crm -w configure property maintenance-mode=true'), { status: 0 });
  t.match(await sh('crm -F configure primitive db ocf:pacemaker:Dummy; cibsecret set db fake MadeUp1'), { status: 0 });
  await lab('cut', 'node2');
  t.match(await sh('crm configure property batch-limit=1'), { status: 3, output: PROVISIONAL });
  t.match(await sh('crm status'), {
    output: /Waiting for node2 to be fenced, so that changes become final\n.*\n.*crm cib accept/,
  });
  t.match(await sh('pcs status'), { output: /Changes of the configuration are provisional/ });
  t.match(await sh('crm -o json cluster health --cib-only'), { output: /changes-provisional/ });
  t.match(await sh('pcs property set batch-limit=2'), { status: 1, output: PROVISIONAL });
  t.match(await sh('cibsecret --no-cib set db key MadeUp2'), { status: 1, output: PROVISIONAL });
  t.match(await sh('crm resource secret db set fake MadeUp3'), { status: 3, output: PROVISIONAL });
  const { output } = await sh('crm -o json configure property batch-limit=5 2>/dev/null || true');
  t.match(JSON.parse(output), { changed: true, status: { code: 3, errors: [PROVISIONAL] } });

  const variables = (await sh('env')).output.matchAll(/^(\w+)=(.*)$/gm);
  const env = Object.fromEntries([...variables].map(([, name, value]) => [name, value]));
  const server = spawn(join(CRM[0], '../metronome'), ['metronome-web', '0'], { env });
  t.teardown(() => void server.stdin.end());
  const [link] = (await once(createInterface(server.stdout), 'line')) as [string];
  const { origin, hash } = new URL(link);
  const post = (path: string, body: object, cookie = ''): Promise<Response> =>
    fetch(`${origin}/page/${path}`, {
      method: 'POST',
      headers: { Origin: origin, 'Content-Type': 'application/json', cookie },
      body: JSON.stringify(body),
    });
  const cookie = (await post('login', { key: hash.replace('#key=', '') })).headers.get('set-cookie')?.split(';')[0];
  const request = { kind: 'commands', lines: ['property set batch-limit=3'] };
  const { digest } = (await (await post('plan', { request }, cookie)).json()) as { digest: string };
  t.match(await (await post('apply', { request, digest }, cookie)).text(), PROVISIONAL, 'the page of crm web');
  t.match(await sh('crm configure show'), { output: /batch-limit=3/ });

  t.match(await sh('crm cib accept'), { status: 0 });
  t.match(await sh('crm configure property batch-limit=4'), { status: 0 });
});

async function twoNodes(t: Test) {
  const { sh, lab } = await startLab(t, 2);
  const ok = async (script: string, output = /^/, node = 'node1'): Promise<boolean> =>
    t.match(await sh(script, node), { status: 0, output }, script);
  const eventually = async (script: string, output: RegExp, node = 'node1'): Promise<void> => {
    const deadline = performance.now() + WAIT_TIMEOUT_MS;
    let run = await sh(script, node);
    for (; !output.test(run.output) && performance.now() < deadline; run = await sh(script, node)) await pause(200);
    t.match(run, { output }, script);
  };
  return { sh, lab, ok, eventually };
}

t.test('a node goes on without one that has a later secret', async (t) => {
  const { sh, lab, ok, eventually } = await twoNodes(t);
  const ROOT = 'cibadmin --query --no-children';
  await ok('crm -F configure primitive db ocf:pacemaker:Dummy; cibsecret set db fake MadeUp1');
  await lab('stop', 'node2');
  await ok('cibsecret set db fake MadeUp2');
  await lab('kill', 'node1');
  await lab('start', 'node2');
  await eventually('crm cluster unblock --yes', /Quorum unblocked/, 'node2');
  await eventually(ROOT, /dc-uuid="2"/, 'node2');
  await ok(ROOT, /admin_epoch="0"/, 'node2');
  await ok('printf "property batch-limit=7\\ncommit confirm 5m\\n" | crm configure', /^/, 'node2');
  await ok(ROOT, /admin_epoch="1"/, 'node2');
  await ok(
    "crm cib undo $(crm -o json cib log | grep -o '\"1\\.[0-9]*\\.0\"' | tr -d '\"' | sort -V | head -1)",
    /^/,
    'node2',
  );
  t.notMatch((await sh('crm configure show', 'node2')).output, 'batch-limit', 'the first change can be undone');
  await lab('start', 'node1');
  await eventually('crm status', /cibsecret.*\[db\/fake\]/);
  const revision = /([\d.]+): cibsecret/.exec((await sh('crm status')).output)?.[1];
  t.notMatch((await sh('crm -o json cib log')).output, 'MadeUp');
  await ok('find "$T" -name secrets-dropped -printf %m', /^600$/);
  await ok(`crm --dry-run cib redo ${revision}; cibsecret get db fake`, /MadeUp1/);
  await ok('cibsecret set db fake MadeUp3');
  t.match(await sh(`crm cib redo ${revision}`), { status: 1, output: /has got a newer value/ });
  await ok(`crm --force cib redo ${revision}`);
  await ok('cibsecret get db fake', /MadeUp2/, 'node2');
  await eventually('find "$T" -name secrets-dropped | wc -l', /^0\n/);
});

t.test("a merge drops the cluster's first secret", async (t) => {
  const { sh, lab, ok, eventually } = await twoNodes(t);
  await ok('crm -F configure primitive db ocf:pacemaker:Dummy');
  await lab('stop', 'node2');
  await ok('cibsecret --no-cib set db fake MadeUp1');
  await lab('kill', 'node1');
  await lab('start', 'node2');
  await eventually('crm cluster unblock --yes', /Quorum unblocked/, 'node2');
  await eventually('cibadmin --query --no-children', /dc-uuid="2"/, 'node2');
  await ok('crm configure property batch-limit=7', /^/, 'node2');
  await lab('start', 'node1');
  await eventually('crm status', /: cibsecret/);
  const revision = /([\d.]+): cibsecret/.exec((await sh('crm status')).output)?.[1];
  await ok(`crm cib redo ${revision}`);
  await ok('cibsecret --no-cib get db fake', /MadeUp1/, 'node2');
});
