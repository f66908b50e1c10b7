/** No interface reports success for a change that a merge can drop. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import t from 'tap';
import { CRM } from '../../../harness/crm.js';
import { startLab } from '../../../harness/lab-shell.js';

const PROVISIONAL = /provisional and may be lost until node2 is fenced/;

t.test('a split of two nodes in maintenance mode', async (t) => {
  const { sh, lab } = await startLab(t, 2);
  t.match(await sh('crm -w configure property maintenance-mode=true'), { status: 0 });
  t.match(await sh('crm -F configure primitive db ocf:pacemaker:Dummy; cibsecret set db fake MadeUp1'), { status: 0 });
  await lab('cut', 'node2');
  t.match(await sh('crm configure property batch-limit=1'), { status: 3, output: PROVISIONAL });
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
